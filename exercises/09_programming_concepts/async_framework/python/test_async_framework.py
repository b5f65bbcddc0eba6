import socket
from contextlib import ExitStack
from functools import partial
from itertools import count, permutations, product

from async_framework import Cancelled, Deadlock, Loop
from loop_poller import Poller

from practice import Rejected, TestCase, cases, expect, fresh


class Expected(Exception):
    pass


def on_loop(test):
    """Runs an `async` test as the main task."""

    def run(self):
        self.loop = Loop(self.poller)
        expect("what run returns when main returns 7", self.run_loop(main(self)), 7)

    async def main(self):
        await test(self)
        return 7

    return run


class Tests(TestCase):
    def setUp(self):
        self.poller, self.log, self.errors = FakePoller(), [], []

    def test_run_returns_or_raises(self):
        expect("run(main)", Loop(self.poller).run(self.perform("main")), "main")
        with self.assertRaises(Expected, msg="run must raise the exception of main"):
            Loop(self.poller).run(fail())

    @on_loop
    async def test_tasks_start_in_fifo_order(self):
        tasks = [self.spawn(name) for name in "abc"]
        expect("what has run right after spawning a, b and c", self.log, [])
        values = [await task for task in reversed(tasks * 2)]
        expect("awaiting c, b and a twice", values, list("cbacba"))
        expect("what has run (name@time)", self.log, ["a@0", "b@0", "c@0"])

    def test_nothing_runs_after_main_ends(self):
        async def main():
            self.spawn(5, "other")
            await self.loop.sleep(5)

        self.loop = Loop(self.poller)
        self.run_loop(main())
        expect("main and then another task sleep for 5: what runs after main ends", self.log, [])

    @on_loop
    async def test_every_waiter_gets_the_outcome(self):
        self.spawn(fail())
        good, bad = self.spawn(self.spawn("x"), "value"), self.spawn(self.spawn("y"), fail())
        waiters = [self.loop.spawn(outcome(task)) for task in [good, bad] * 3]
        results = [await waiter for waiter in waiters] + [await outcome(bad)]
        expect("several waiters on two tasks", results, ["value", "Expected"] * 3 + ["Expected"])

        async def returning(value):
            return value

        for value in (0, None, Expected("returned, not raised")):
            task = self.loop.spawn(returning(value))
            results = [await outcome(task), await outcome(task)]
            expect(f"awaiting a task that returns {value!r}, twice", results, [value] * 2)

    @on_loop
    async def test_timers_fire_in_order(self):
        for steps in [(5, "a"), (2, 3, "d"), (5, "b"), (1, "e"), (5, "c"), (0, "g"), ("f",)]:
            self.spawn(*steps)
        self.spawn(99, "abandoned")
        await self.loop.sleep(9)
        what = "a, b and c sleep for 5, d for 2 and then 3, e for 1, g for 0, and f doesn't"
        expect(what, self.log, ["f@0", "g@0", "e@1", "a@5", "b@5", "c@5", "d@5"])
        expect("the timeouts other than 0", [wait[2] for wait in self.poller.waits], [1, 1, 3, 4])

    @on_loop
    async def test_fractions_of_a_second_count(self):
        self.spawn(0.75, "b")
        self.spawn(0.25, "a")
        await self.loop.sleep(1.5)
        expect("b sleeps for 0.75, and a for 0.25", self.log, ["a@0.25", "b@0.75"])

    @on_loop
    async def test_the_poller_may_return_early_or_late(self):
        self.poller.drift = [-4, 5]
        tasks = [self.spawn(12, "b"), self.spawn(10, "a"), self.spawn(17, "c")]
        await tasks[0]
        expect("timers at 10, 12 and 17; wait returns at 6 and 15", self.log, ["a@15", "b@15"])
        self.poller.time = 20  # This task has been computing for a while.
        await tasks[2]
        expect("a timer that expired while a task was running", self.log[2:], ["c@20"])

    @on_loop
    async def test_io_waits_only_if_it_would_block(self):
        self.spawn("other")
        expect("io on a ready descriptor", await self.loop.io(3, "read", bytes), b"")
        expect("what else has run in the meantime", self.log, [])
        result = await outcome(self.loop.io(3, "read", reset))
        expect("io with an operation that raises another OSError", result, "ConnectionResetError")
        self.spawn(self.io(3, "read", 20), "read")
        await self.loop.sleep(50)
        what = "a sleep of 50, and data at 20: wait(readers, writers, timeout)"
        expect(what, self.poller.waits, [([3], [], 50), ([], [], 30)])

    @on_loop
    async def test_a_reader_and_a_writer_share_a_descriptor(self):
        self.spawn(self.io(3, "write", 5), "write")
        self.spawn(self.io(4, "write", 2, works_at=7), "retry")
        await self.spawn(self.io(3, "read", 9), "read")
        what = "3 is writable at 5 and readable at 9; 4 is writable at 2, but blocks again until 7"
        expect(what, self.log, ["write@5", "retry@7", "read@9"])
        expect("the timeouts other than 0", {wait[2] for wait in self.poller.waits}, {None})

    @on_loop
    async def test_waiting_only_for_io_is_not_a_deadlock(self):
        for direction, time in (("read", 5), ("write", 9)):
            await self.io(3, direction, time)
            expect(f"the only task waits to {direction} until {time}", self.poller.time, time)

    @on_loop
    async def test_busy_tasks_do_not_starve_io(self):
        self.spawn(self.io(3, "read", 1), "read")
        await self.spawn("start")
        self.poller.time = 1
        for _ in range(10):
            await self.spawn("busy")
        expect("a ready reader runs among tasks that never sleep", "read@1" in self.log[:5], True)

    @on_loop
    async def test_busy_descriptors_do_not_starve_timers(self):
        def operation():
            if next(attempts) < 10:
                raise BlockingIOError

        self.poller.ready_at[3, "read"], attempts = 0, count()
        self.spawn(0, "timer")
        await self.loop.io(3, "read", operation)
        expect("a sleep of 0, while a descriptor is ready for 10 turns", self.log, ["timer@0"])

    @on_loop
    async def test_cancel_removes_the_wait(self):
        target = self.spawn(40, "target")
        waits = [*range(10, 15), self.io(3, "read", 20), self.io(4, "write", 30), target]
        tasks = [self.spawn(wait, "resumed") for wait in waits]
        await self.loop.sleep(1)
        for task in tasks:
            task.cancel()
        what = "canceling five sleepers, a reader, a writer and a task that awaits a sleep of 40"
        expect(what, [await outcome(task) for task in tasks], ["Cancelled"] * 8)
        await self.loop.sleep(49)
        expect(f"{what}: what runs afterward", self.log, ["target@40"])
        expect(
            "wait(readers, writers, timeout)", self.poller.waits[1:], [([], [], 39), ([], [], 10)]
        )

    def test_cancel_leaves_the_other_direction_of_a_descriptor(self):
        async def main(fd, canceled):
            tasks = {way: self.spawn(self.io(fd, way, 5), way) for way in ("read", "write")}
            await self.loop.sleep(1)
            tasks[canceled].cancel()
            await self.loop.sleep(9)

        for fd, (canceled, other) in product([0, 1_000], permutations(["read", "write"])):
            self.setUp()
            self.loop = Loop(self.poller)
            self.run_loop(main(fd, canceled))
            what = f"a read and a write wait for descriptor {fd}, and the {canceled} is canceled"
            expect(what, self.log, [f"{other}@5"])
            waits = [([fd], [], 9) if other == "read" else ([], [fd], 9), ([], [], 5)]
            expect(f"{what}: wait(readers, writers, timeout)", self.poller.waits[1:], waits)

    def test_cancel_leaves_the_other_timers_in_order(self):
        async def main(delays, canceled):
            tasks = [self.spawn(delay, f"t{n}") for n, delay in enumerate(delays)]
            await self.loop.sleep(1)
            for n in canceled:
                tasks[n].cancel()
            await self.loop.sleep(20)

        for rng, size in cases(60, 12, 2):
            delays = [rng.randint(2, 9) for _ in range(size)]
            canceled = rng.sample(range(size), size // 2)
            self.setUp()
            self.loop = Loop(self.poller)
            self.run_loop(main(delays, canceled))
            left = sorted((delay, n) for n, delay in enumerate(delays) if n not in canceled)
            what = f"t0, t1, ... sleep for {delays}, and the tasks {canceled} are canceled at 1"
            expect(what, self.log, [f"t{n}@{delay}" for delay, n in left])

    @on_loop
    async def test_a_task_can_catch_cancellation(self):
        first = self.spawn(outcome(self.loop.sleep(5)), "caught", 10, "timer")
        second = self.spawn(outcome(self.spawn(5, 0)), 11, "waiter")
        await self.loop.sleep(1)
        for task in (first, second, first):
            task.cancel()
        await outcome(second)
        what = "two tasks are canceled at 1, catch it, and sleep for 10 and 11"
        expect(what, self.log, ["caught@1", "timer@11", "waiter@12"])

    @on_loop
    async def test_cancel_when_a_task_is_new_ready_or_done(self):
        new, done = self.spawn("new"), self.spawn("done")
        new.cancel()
        woken = self.spawn(outcome(self.loop.sleep(5)), 3, "caught")
        ready = self.spawn(5, "ready")
        await self.loop.sleep(5)  # This timer was set first, so the others are ready behind it.
        for task in (woken, ready, done):
            task.cancel()
        results = [await outcome(task) for task in (new, ready, done, woken)]
        what = "canceling tasks that are new, ready, done, and ready but catching it"
        expect(what, results, ["Cancelled", "Cancelled", "done", "caught"])
        expect("what has run (name@time)", self.log, ["done@0", "caught@8"])

    @on_loop
    async def test_a_canceled_task_keeps_its_place(self):
        first, second = self.spawn(outcome(self.loop.sleep(5)), "a"), self.spawn(5, "b")
        await self.loop.sleep(5)
        first.cancel()
        await second
        expect("a is ready before b, and catches its cancellation", self.log, ["a@5", "b@5"])

    def test_detects_a_deadlock(self):
        async def wait_for(index):
            await tasks[index]

        loop = Loop(self.poller)
        tasks = [loop.spawn(wait_for(1)), loop.spawn(wait_for(0))]
        with self.assertRaises(Deadlock, msg="two tasks await each other"):
            loop.run(wait_for(0))

    def test_echo_server_on_real_sockets(self):
        class BoundedPoller(Poller):
            def wait(_, readers, writers, timeout):
                ready = Poller().wait(readers, writers, 3 if timeout is None else timeout)
                self.poller.calls += 1
                if timeout is None and not any(ready) or self.poller.calls > 1_000:
                    self.poller.reject("the loop is waiting for sockets that never become ready")
                return ready

        async def relay(sock, first=b""):
            """Sends `first` or whatever arrives, and returns what it received."""
            read = partial(self.loop.io, sock.fileno(), "read", partial(sock.recv, 1))
            message = first or await read()
            await self.loop.io(sock.fileno(), "write", partial(sock.send, message))
            return first and await read()

        async def main():
            for server, _ in pairs:
                self.spawn(relay(server))
            clients = [self.loop.spawn(relay(p[1], b"%d" % n)) for n, p in enumerate(pairs)]
            return b"".join([await client for client in clients])

        self.loop, pairs = Loop(BoundedPoller()), [socket.socketpair() for _ in range(5)]
        with ExitStack() as stack:
            for sock in sum(pairs, ()):
                stack.enter_context(sock).setblocking(False)
            expect("the replies to five clients", self.run_loop(main()), b"01234")

    def spawn(self, *steps):
        """Spawns a task that logs each string, sleeps for each number and awaits anything else."""
        return self.loop.spawn(self.perform(*steps))

    async def perform(self, *steps):
        try:
            for step in steps:
                if isinstance(step, str):
                    self.log.append(f"{step}@{self.poller.time:g}")
                else:
                    await (self.loop.sleep(step) if isinstance(step, (int, float)) else step)
        except Exception as error:
            self.errors += [] if isinstance(error, Expected) else [error]
            raise
        return steps[-1]

    def io(self, fd, direction, ready_at, works_at=0):
        def operation():
            self.poller.calls += 1
            if self.poller.calls > 1_000:
                self.poller.reject("io keeps retrying an operation that would block")
            for time in (ready_at, works_at):
                if self.poller.time < time:
                    self.poller.ready_at[fd, direction] = time
                    raise BlockingIOError

        return self.loop.io(fresh(fd), fresh(direction), operation)

    def run_loop(self, main):
        try:
            return self.loop.run(main)
        finally:  # The loop hides the exceptions of tasks that nobody awaits.
            for error in filter(None, [*self.errors, self.poller.problem]):
                raise error from None


class FakePoller(Poller):
    def __init__(self):
        self.time, self.calls = 0, 0
        self.ready_at = {}  # When each (fd, direction) becomes ready.
        self.drift = []  # How late each of the next blocking waits returns.
        self.waits = []  # The arguments of each call whose timeout isn't 0.
        self.problem = None

    def reject(self, problem):
        self.problem = self.problem or Rejected(problem)
        raise self.problem

    def now(self):
        return self.time

    def wait(self, readers, writers, timeout):
        keys = [(fd, "read") for fd in readers] + [(fd, "write") for fd in writers]
        times = [self.ready_at[key] for key in keys if key in self.ready_at]
        times += [] if timeout is None else [self.time + timeout]
        self.calls += 1
        if self.calls > 1_000:
            self.reject("the loop is spinning: it has called poller.wait 1,000 times")
        if not times or (timeout or 0) < 0:
            self.reject(f"poller.wait with {timeout=} would {'fail' if times else 'block forever'}")
        if timeout != 0:
            self.waits.append((sorted(readers), sorted(writers), timeout))
            self.time = max(self.time, min(times) + (self.drift.pop(0) if self.drift else 0))
        ready = [fresh(key) for key in keys if self.ready_at.get(key, self.time + 1) <= self.time]
        return [fd for fd, d in ready if d == "read"], [fd for fd, d in ready if d == "write"]


async def outcome(awaitable):
    try:
        return await awaitable
    except (Cancelled, Expected, ConnectionResetError) as error:
        return type(error).__name__


def reset():
    raise ConnectionResetError


async def fail():
    raise Expected
