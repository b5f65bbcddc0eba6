import asyncio
import selectors

from deadline_propagation import DeadlineExceeded, call, deadline_for

from practice import Rejected, TestCase, expect

START = 1000
HANG = (500, "late")


class Tests(TestCase):
    def test_the_deadline_is_capped_at_the_limit(self):
        async def arrive(timeout):
            return deadline_for(timeout, 30)

        for timeout, seconds in [(10, 10), (0.5, 0.5), (31, 30), (None, 30), (0, 0)]:
            expect(f"deadline_for({timeout}, 30) at {START}", run(arrive(timeout)), START + seconds)

    def test_returns_the_first_response(self):
        check([(1, "ok")], [(0, 1, 4)], "returns ok at 1 s")
        for error in [ConnectionError(), DeadlineExceeded()]:
            check([(1, error), (2, "ok")], [(0, 1, 4), (1, 3, 4)], "returns ok at 3 s")

    def test_cancels_a_slow_attempt(self):
        check([HANG, (1, "ok")], [(0, 4, 4), (4, 5, 4)], "returns ok at 5 s")

    def test_all_attempts_share_the_deadline(self):
        outcome = "raises DeadlineExceeded at 10 s"
        check([HANG] * 3, [(0, 4, 4), (4, 8, 4), (8, 10, 2)], outcome)
        check([(3, ConnectionError()), HANG, HANG], [(0, 3, 4), (3, 7, 4), (7, 10, 3)], outcome)

    def test_raises_the_error_of_the_last_attempt(self):
        refused = (1, ConnectionError())
        check([HANG, refused], [(0, 4, 4), (4, 5, 4)], "raises ConnectionError at 5 s", tries=2)
        check([refused, HANG], [(0, 1, 4), (1, 5, 4)], "raises DeadlineExceeded at 5 s", tries=2)

    def test_does_not_retry_other_errors(self):
        check([(1, PermissionError())], [(0, 1, 4)], "raises PermissionError at 1 s")

    def test_sends_nothing_after_the_deadline(self):
        def send(timeout):
            raise Rejected(f"no time remains, but send({timeout:g}) was called")

        for deadline in [START, START - 1]:
            with self.assertRaises(DeadlineExceeded):
                run(call(send, deadline, 4, 5))

    def test_canceling_the_call_cancels_its_attempt(self):
        check([HANG], [(0, 3, 4)], "raises CancelledError at 3 s", cancel_at=3)


class Clock(selectors.SelectSelector):
    """Skips ahead to the event loop's next timer instead of waiting for it."""

    now, turns = START, 0

    def select(self, timeout=None):
        self.turns += 1
        if timeout is None or self.turns > 2_000:
            raise Rejected("the call never ends")
        self.now += timeout
        return []


def run(main):
    clock = Clock()
    loop = asyncio.SelectorEventLoop(clock)
    loop.time = lambda: clock.now
    loop.set_exception_handler(lambda loop, context: None)
    try:
        return loop.run_until_complete(main)
    finally:
        loop.close()


def check(replies, attempts, outcome, remaining=10, tries=5, cancel_at=None):
    """A reply is (delay, response or exception), and an attempt is (start, end, timeout)."""
    seen, left = [], iter(replies)

    def now():
        return asyncio.get_running_loop().time() - START

    async def send(timeout):
        start, (delay, reply) = now(), next(left, HANG)
        try:
            await asyncio.sleep(delay)
        finally:
            seen.append((start, now(), timeout))
        if isinstance(reply, Exception):
            raise reply
        return reply

    async def main():
        task = asyncio.create_task(call(send, START + remaining, 4, tries))
        if cancel_at is not None:
            asyncio.get_running_loop().call_later(cancel_at, task.cancel)
        try:
            result = f"returns {await task}"
        except (ConnectionError, DeadlineExceeded, PermissionError, asyncio.CancelledError) as e:
            result = f"raises {type(e).__name__}"
        result += f" at {now():g} s"
        await asyncio.sleep(5_000)  # An attempt that wasn't canceled ends during this time.
        return result

    def describe(attempts):
        return [f"{start:g}-{end:g} s with timeout {limit:g}" for start, end, limit in attempts]

    result = run(main())
    lines = [f"{remaining} s remain, per_try is 4 and tries is {tries}"]
    for number, (delay, reply) in enumerate(replies, 1):
        lines.append(f"attempt {number} would end with {reply!r} after {delay} s")
    if cancel_at is not None:
        lines.append(f"the call is canceled at {cancel_at} s")
    expect("\n".join([*lines, "the attempts:"]), describe(sorted(seen)), describe(attempts))
    expect("\n".join([*lines, "the call:"]), result, outcome)
