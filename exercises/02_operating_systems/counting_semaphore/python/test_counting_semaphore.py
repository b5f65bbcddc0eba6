import thread_scheduler  # This patches `threading`, so it has to come before the answer.

# isort: split
import threading
from functools import partial
from itertools import product

import counting_semaphore
from counting_semaphore import Closed, Semaphore

from practice import TestCase, expect
from thread_scheduler import check_atomic, concurrently, pause, races, settle

schedules = partial(thread_scheduler.explored, counting_semaphore)


def outcome(function, *args):
    try:
        function(*args)
    except (Closed, ValueError, ZeroDivisionError) as error:
        return f"raises {type(error).__name__}"
    return "returns"


def exhausted(permits, waiters=0):
    """Returns a semaphore with no permits left, and a list that collects its waiters' outcomes."""
    semaphore, outcomes = Semaphore(permits), []
    for _ in range(permits):
        semaphore.acquire()
    for _ in range(waiters):
        threading.Thread(target=lambda: outcomes.append(outcome(semaphore.acquire))).start()
    settle()
    expect("the calls to acquire that finish without a permit", outcomes, [])
    return semaphore, outcomes


def take_all(semaphore):
    return sum(semaphore.try_acquire() for _ in range(5))


class Tests(TestCase):
    @schedules(1)
    def test_try_acquire_takes_the_available_permits(self):
        semaphore = Semaphore(2)
        expect(
            "try_acquire 3 times on Semaphore(2)",
            [semaphore.try_acquire() for _ in range(3)],
            [True, True, False],
        )
        parts = [semaphore, *getattr(semaphore, "__dict__", {}).values()]
        expect(
            "uses threading.Semaphore",
            any(isinstance(it, threading.Semaphore) for it in parts),
            False,
        )

    @schedules(8)
    def test_each_released_permit_admits_one_waiter(self):
        for releases in ([0], [1], [3], [1, 1], [2, 1]):
            semaphore, outcomes = exhausted(4, waiters=4)
            for n in releases:
                semaphore.release(n)
            settle()
            expect(
                f"4 threads wait during releases of {releases}: the calls that finish",
                outcomes,
                ["returns"] * sum(releases),
            )
            expect("the permits that are left", take_all(semaphore), 0)
            semaphore.release(4 - sum(releases))

    @schedules(1)
    def test_releasing_too_many_permits_changes_nothing(self):
        for free, n in product(range(4), range(5)):
            semaphore, _ = exhausted(3)
            semaphore.release(free)
            wanted = ("returns", free + n) if free + n <= 3 else ("raises ValueError", free)
            actual = outcome(semaphore.release, n), take_all(semaphore)
            expect(
                f"release({n}) with {free} of 3 permits available, and the count afterward",
                actual,
                wanted,
            )

    @schedules(24)
    def test_a_woken_thread_may_find_the_permit_gone(self):
        semaphore, outcomes = exhausted(1, waiters=1)
        semaphore.release()
        barged = semaphore.try_acquire()
        settle()
        expect("a waiter and try_acquire race for 1 permit: the winners", len(outcomes) + barged, 1)
        semaphore.release()

    @schedules(1)
    def test_racing_calls_keep_the_count(self):
        for permits in (1, 2):
            for race in races():
                semaphore = Semaphore(permits)
                taken = sum(race(semaphore.try_acquire, semaphore.try_acquire))
                expect(
                    f"2 calls to try_acquire race on Semaphore({permits}): the winners",
                    taken,
                    permits,
                )
            for race in races():
                semaphore, _ = exhausted(permits)
                release = partial(outcome, semaphore.release)
                actual = race(release, release).count("returns"), take_all(semaphore)
                expect(
                    f"2 releases race with {permits} held: the successes and the count",
                    actual,
                    (permits, permits),
                )

    @schedules(32)
    def test_a_with_block_holds_a_permit_until_it_ends(self):
        semaphore, running = Semaphore(2), []

        def query(divisor):
            with semaphore:
                running.append(divisor)
                expect("more than 2 threads are inside Semaphore(2)", len(running) > 2, False)
                for _ in range(5):
                    pause()
                running.pop()
                return 1 / divisor

        results = concurrently(*[partial(outcome, query, n) for n in (1, 0, 1, 0)])
        expect(
            "4 with blocks, of which 2 divide by zero",
            results,
            ["returns", "raises ZeroDivisionError"] * 2,
        )
        expect("the permits available afterward", take_all(semaphore), 2)

    @schedules(1)
    def test_any_exception_releases_the_permit(self):
        for error in (SystemExit, Closed, ValueError):
            semaphore = Semaphore(1)
            with self.assertRaises(error), semaphore:
                raise error
            expect(
                f"the permits after a with block raises {error.__name__}",
                take_all(semaphore),
                1,
            )

    @schedules(8)
    def test_close_rejects_waiting_and_new_callers(self):
        for n in (0, 1):
            semaphore, outcomes = exhausted(2, waiters=3)
            semaphore.close()
            if n:
                semaphore.release()
            settle()
            expect("3 waiting calls after close", outcomes, ["raises Closed"] * 3)
            expect("acquire after close", outcome(semaphore.acquire), "raises Closed")
            expect("try_acquire after close", semaphore.try_acquire(), False)
            semaphore.close()
            semaphore.release(2 - n)
            expect(
                "one release too many after close", outcome(semaphore.release), "raises ValueError"
            )

    @schedules(1)
    def test_no_wakeup_is_lost_in_a_race_with_release_or_close(self):
        for name, order in product(["release", "close"], [1, -1]):
            for race in races():
                semaphore, _ = exhausted(1)
                calls = partial(outcome, semaphore.acquire), getattr(semaphore, name)
                result, _ = race(*calls[::order])[::order]
                expect(
                    f"acquire races with {name}",
                    result,
                    "returns" if name == "release" else "raises Closed",
                )

    @schedules(1)
    def test_every_call_can_race_with_the_others(self):
        def create():
            semaphore = Semaphore(3)
            semaphore.acquire()
            return semaphore

        def describe(semaphore):
            in_use = [outcome(semaphore.release) for _ in range(4)].count("returns")
            return f"{in_use} in use, and acquire {outcome(semaphore.acquire)}"

        calls = {
            "calls try_acquire()": Semaphore.try_acquire,
            "calls acquire()": lambda it: outcome(it.acquire),
            "calls release()": lambda it: outcome(it.release),
            "calls release(3)": lambda it: outcome(it.release, 3),
            "calls close()": lambda it: outcome(it.close),
        }
        check_atomic("with 1 of 3 permits in use", create, calls, describe)

    @schedules(1)
    def test_racing_releases_wake_one_waiter_for_each_permit(self):
        for n, admitted in ((1, 2), (3, 1)):
            for race in races():
                semaphore, outcomes = exhausted(2, waiters=2)
                race(partial(outcome, semaphore.release, n), semaphore.release)
                settle()
                what = f"2 threads wait on Semaphore(2) while release({n}) races with release()"
                expect(f"{what}: the calls that finish", len(outcomes), admitted)
                semaphore.close()
