from __future__ import annotations

import threading
from collections.abc import Callable, Sequence
from contextlib import suppress
from itertools import count
from typing import TypeVar

from pipeline_channel import Cancelled, Channel, Closed

T = TypeVar("T")
R = TypeVar("R")


def start(target: Callable[..., object], *args: object) -> threading.Thread:
    thread = threading.Thread(target=target, args=args)
    thread.start()
    return thread


def after_all(threads: list[threading.Thread], action: Callable[[], None]) -> None:
    """Calls `action` in the background once all the threads have exited."""

    def wait() -> None:
        for thread in threads:
            thread.join()
        action()

    start(wait)


def fan_out(source: Channel[T], workers: int, f: Callable[[T], R]) -> list[Channel[R]]:
    def work(output: Channel[R]) -> None:
        with suppress(Cancelled):
            for value in source:
                output.send(f(value))
        output.close()

    outputs: list[Channel[R]] = [Channel() for _ in range(workers)]
    threads = [start(work, output) for output in outputs]

    # The workers share the source, so it is canceled only after the last one has exited.
    after_all(threads, source.cancel)
    return outputs


def merge(sources: Sequence[Channel[T]], output: Channel[T]) -> Channel[T]:
    def forward(source: Channel[T]) -> None:
        with suppress(Cancelled):
            for value in source:
                output.send(value)
        source.cancel()

    threads = [start(forward, source) for source in sources]

    # Closing the output any earlier would cut off the sources that are still sending.
    after_all(threads, output.close)
    return output


def fan_in(sources: Sequence[Channel[T]]) -> Channel[T]:
    return merge(sources, Channel())


def ordered_map(source: Channel[T], workers: int, window: int, f: Callable[[T], R]) -> Channel[R]:
    slots: Channel[None] = Channel(window)  # Holds one token for each value in flight.
    numbered: Channel[tuple[int, T]] = Channel()
    output: Channel[R] = Channel()

    def process(item: tuple[int, T]) -> tuple[int, R]:
        number, value = item
        return number, f(value)

    streams = fan_out(numbered, workers, process)
    # This buffer keeps the workers busy while `reorder` is blocked on the consumer.
    results = merge(streams, Channel(window))

    def feed() -> None:
        with suppress(Cancelled, Closed):
            for number in count():
                # Take a slot before taking a value. This bounds the reorder buffer when one slow
                # value holds up all the later ones.
                slots.send(None)
                numbered.send((number, source.receive()))
        numbered.close()
        source.cancel()

    def reorder() -> None:
        early: dict[int, R] = {}  # The reorder buffer: results that wait for an earlier one.
        expected = 0
        with suppress(Cancelled):
            for number, result in results:
                early[number] = result
                while expected in early:
                    output.send(early.pop(expected))
                    slots.receive()
                    expected += 1

        output.close()
        # Propagate the cancellation upstream. `feed` may be blocked on a slot.
        results.cancel()
        slots.cancel()

    start(feed)
    start(reorder)
    return output


def run_all(jobs: Sequence[Callable[[threading.Event], object]]) -> None:
    stop = threading.Event()
    errors: list[BaseException] = []  # `append` is atomic, so this needs no lock.

    def run(job: Callable[[threading.Event], object]) -> None:
        try:
            job(stop)
        except BaseException as error:
            # Record the error first, so that it precedes any error that stopping causes.
            errors.append(error)
            stop.set()

    threads = [start(run, job) for job in jobs]
    for thread in threads:
        thread.join()

    if errors:
        raise errors[0]
