import thread_scheduler  # This patches `threading`, so it has to come before the answer.

# isort: split
from contextlib import suppress
from functools import partial
from itertools import count
from threading import Barrier, Event, Thread

import fan_out_fan_in
from fan_out_fan_in import fan_in, fan_out, ordered_map, run_all
from pipeline_channel import Cancelled, Channel

from practice import TestCase, expect
from thread_scheduler import settle

schedules = partial(thread_scheduler.explored, fan_out_fan_in)
with_stalls = thread_scheduler.with_stalls(fan_out_fan_in)


class Source(Channel):
    """A channel with a thread that sends `values` and then closes it."""

    def __init__(self, values):
        super().__init__()
        self.taken, self.stopped = 0, False
        Thread(target=self.produce, args=[values]).start()

    def produce(self, values):
        with suppress(Cancelled):
            for value in values:
                self.send(value)
                self.taken += 1
        self.close()
        self.stopped = True


def collect(channel):
    """Returns a list that another thread fills with the channel's values, followed by "closed"."""
    values = []
    Thread(target=lambda: (values.extend(channel), values.append("closed"))).start()
    settle()
    return values


class Tests(TestCase):
    @schedules(4)
    def test_fan_out_gives_each_value_to_an_idle_worker(self):
        source = Source([0, None, 2, 3, 4, 5])
        outputs = fan_out(source, 3, str)
        settle()
        expect("3 workers: the outputs and the values taken", (len(outputs), source.taken), (3, 3))
        results = [collect(output) for output in outputs]
        expect("the values in each output, read in turn", [len(r) - 1 for r in results], [4, 1, 1])
        wanted = ["0", "2", "3", "4", "5", "None", "closed", "closed", "closed"]
        expect("everything that they delivered", sorted(sum(results, []), key=str), wanted)

    @schedules(4)
    def test_fan_out_runs_f_concurrently(self):
        barrier = Barrier(3)
        outputs = fan_out(Source(range(3)), 3, lambda _: barrier.wait())
        expect("3 calls of f that wait for each other", sorted(map(next, outputs)), [0, 1, 2])

    @schedules(4)
    def test_fan_out_stops_after_its_last_output_is_canceled(self):
        source = Source(count())
        first, second, third = fan_out(source, 3, str)
        first.cancel()
        third.cancel()
        settle()
        expect("the source is canceled while one output is in use", source.stopped, False)
        expect("that output ends early", None in [next(second, None) for _ in range(3)], False)
        second.cancel()
        settle()
        expect("the source is canceled once all the outputs are", source.stopped, True)

    @with_stalls
    def test_fan_out_workers_race_to_exit(self):
        source = Source(count())
        for output in fan_out(source, 2, str):
            output.cancel()
        settle()
        expect("both outputs are canceled at once: the source is canceled", source.stopped, True)

    @schedules(4)
    def test_fan_in_reads_every_source(self):
        values = collect(fan_in([Source(["first"]), Source(["second"]), Source(["third"])]))
        what = 'three sources send "first", "second" and "third": the values that arrive, sorted'
        arrived = sorted((value for value in values if value != "closed"), key=str)
        expect(what, arrived, ["first", "second", "third"])

    @schedules(4)
    def test_fan_in_forwards_values_as_they_arrive(self):
        idle, busy = Channel(), [Source([1, 2, 3]), Source([None, "b"])]
        output = fan_in([busy[0], idle, busy[1], Source([])])
        settle()
        what = "sources 1 and 3 of 4 have values, and the consumer isn't reading yet\n"
        what += "the number of values taken from each of those two (rule 3)"
        expect(what, [source.taken for source in busy], [1, 1])
        values = collect(output)
        ordered = sorted(values, key=lambda value: not isinstance(value, int))
        expect("the values by source, while one source is idle", ordered, [1, 2, 3, None, "b"])
        idle.send("late")
        idle.close()
        settle()
        expect("what follows once the idle source sends and closes", values[5:], ["late", "closed"])
        expect("fan_in([])", collect(fan_in([])), ["closed"])

    @with_stalls
    def test_fan_in_sources_race_to_close(self):
        values = collect(fan_in([Source([1]), Source([1])]))
        expect("2 sources each send 1 and close at the same time", values, [1, 1, "closed"])

    @schedules(4)
    def test_fan_in_cancels_all_its_sources(self):
        sources = [Source(count()) for _ in range(3)]
        output = fan_in(sources)
        output.receive()
        output.cancel()
        settle()
        expect("which sources are canceled", [source.stopped for source in sources], [True] * 3)

    @with_stalls
    def test_fan_in_is_canceled_as_a_source_closes(self):
        endless = Source(count())
        output = fan_in([Source([1]), endless])
        output.cancel()
        settle()
        expect(
            "the output is canceled as one source ends: the other stops",
            endless.stopped,
            True,
        )

    @schedules(4)
    def test_ordered_map_keeps_the_order(self):
        for values, workers, window in (([], 2, 2), ([3, None, 3], 2, 1), ([4, 3, 2, 1, 0], 3, 4)):
            results = collect(ordered_map(Source(values), workers, window, lambda value: value))
            what = f"ordered_map of {values} with {workers=}, {window=} and f(x) = x"
            expect(what, results, [*values, "closed"])

    @with_stalls
    def test_ordered_map_workers_race_for_values(self):
        results = collect(ordered_map(Source([1, 2]), 2, 2, int))
        expect("ordered_map of [1, 2] while one thread is delayed", results, [1, 2, "closed"])

    @schedules(4)
    def test_a_slow_value_holds_back_the_window(self):
        source, gate, started = Source(range(5)), Event(), []
        output = ordered_map(source, 2, 3, lambda n: started.append(n) or n or gate.wait() * 0)
        settle()
        expect("workers=2, window=3, 0 is slow: f was called on", sorted(started), [0, 1, 2])
        gate.set()
        settle()
        expect("the values taken before the consumer reads", source.taken, 3)
        expect("the first result", output.receive(), 0)
        settle()
        expect("the values taken after the consumer has read one", source.taken, 4)
        expect("the other results", collect(output), [1, 2, 3, 4, "closed"])

    @schedules(4)
    def test_workers_stay_busy_while_the_consumer_is_idle(self):
        gate, started = Event(), []
        output = ordered_map(Source(range(12)), 2, 10, lambda n: started.append(n) or gate.wait())
        settle()
        expect("workers=2, window=10: the calls of f in progress at once", len(started), 2)
        gate.set()
        settle()
        expect("the calls of f before the consumer reads", len(started), 10)
        collect(output)

    @schedules(4)
    def test_ordered_map_cancels_its_source(self):
        for reads, workers, window in ((0, 2, 1), (2, 2, 4)):
            source = Source(count())
            output = ordered_map(source, workers, window, str)
            for _ in range(reads):
                output.receive()
            output.cancel()
            settle()
            expect(f"{window=}, canceled after {reads} reads: source stops", source.stopped, True)

    @with_stalls
    def test_ordered_map_is_canceled_while_a_thread_is_delayed(self):
        source = Source(count())
        output = ordered_map(source, 1, 2, str)
        output.receive()
        output.cancel()
        settle()
        expect("window=2, canceled after 1 read: the source stops", source.stopped, True)

    @schedules(4)
    def test_run_all_runs_the_jobs_concurrently(self):
        barrier, events = Barrier(3), []
        run_all([])
        run_all([lambda stop: (barrier.wait(), events.append(stop))] * 3)
        expect("stop.is_set() after 3 successful jobs", [e.is_set() for e in events], [False] * 3)

    @schedules(1)
    def test_run_all_runs_40_jobs_that_wait_for_each_other(self):
        barrier, finished = Barrier(40), []
        run_all([lambda stop: finished.append(barrier.wait())] * 40)
        expect("the number of jobs that finished", len(finished), 40)

    @schedules(16)
    def test_run_all_waits_and_raises_the_first_exception(self):
        gate, raised = Event(), []

        def reacts(stop):
            stop.wait()
            raise InterruptedError("stopped")

        def call():
            try:
                run_all([reacts, lambda stop: 1 / 0, lambda stop: gate.wait(), reacts])
            except (InterruptedError, ZeroDivisionError) as error:
                raised.append(type(error).__name__)

        Thread(target=call).start()
        settle()
        expect("what run_all has raised while a job is still running", raised, [])
        gate.set()
        settle()
        expect("one job divides by 0, and two fail on stop", raised, ["ZeroDivisionError"])

    @with_stalls
    def test_run_all_records_the_exception_before_others_react(self):
        raised = None
        try:
            run_all([lambda stop: stop.wait() and [].pop(), lambda stop: 1 / 0])
        except (IndexError, ZeroDivisionError) as error:
            raised = type(error).__name__
        expect(
            "one job divides by 0, and another fails on stop",
            raised,
            "ZeroDivisionError",
        )
