import thread_scheduler  # This patches `threading`, so it has to come before the answer.

# isort: split
from functools import partial
from itertools import product
from threading import Thread

import futex_mutex
from futex import Futex
from futex_mutex import Mutex

from practice import TestCase, expect, mismatch
from thread_scheduler import concurrently, pause, races, settle

schedules = partial(thread_scheduler.explored, futex_mutex)


class Tests(TestCase):
    @schedules(1)
    def test_try_lock_succeeds_only_once(self):
        for race in races():
            mutex = Mutex(Futex())
            expect(
                "two racing calls to try_lock",
                sorted(race(mutex.try_lock, mutex.try_lock)),
                [False, True],
            )

    @schedules(1)
    def test_an_uncontended_lock_makes_no_system_calls(self):
        section = CriticalSection()
        section.visit()
        expect("try_lock after lock and unlock", section.mutex.try_lock(), True)
        section.mutex.unlock()
        expect("the system calls", section.futex._system_calls, [])

    @schedules(8)
    def test_waiters_are_woken_one_at_a_time(self):
        section = locked(waiters=3)
        calls = section.futex._system_calls
        section.mutex.unlock()
        settle()
        expect("3 threads were asleep before unlock: those that got the lock", section.done, 3)
        wakes = [call for call in calls if call.startswith("wake")]
        if set(wakes) != {"wake(1)"} or len(wakes) > 4:
            what = "4 threads unlock in turn: the calls to wake"
            self.fail(mismatch(what, "wake(1), at most 4 times", ", ".join(wakes) or "none"))
        calls.clear()
        section.visit()
        expect("the system calls once the contention is over", calls, [])

    @schedules(1)
    def test_a_failed_try_lock_changes_nothing(self):
        for waiters in (0, 1):
            section = locked(waiters)
            before = section.futex.load()
            expect("try_lock on a held lock", section.mutex.try_lock(), False)
            expect(
                f"the state after a failed try_lock, with {waiters=}", section.futex.load(), before
            )
            section.mutex.unlock()

    @schedules(2)
    def test_a_spurious_wakeup_does_not_grant_the_lock(self):
        section = locked(waiters=2)
        for _ in range(3):
            section.futex.wake(2)
            settle()
            expect("the threads that got a held lock after a spurious wakeup", section.done, 0)
        section.mutex.unlock()

    @schedules(2)
    def test_no_wakeup_is_lost_when_lock_races_with_unlock(self):
        for waiters, order in product([0, 1], [1, -1]):
            for race in races():
                section = locked(waiters)
                race(*[section.visit, section.mutex.unlock][::order])
                settle()
                expect("the threads left asleep on a free lock", len(section.futex._sleepers), 0)

    @schedules(1)
    def test_no_wakeup_is_lost_when_the_owner_locks_again(self):
        def relock(section):
            section.mutex.unlock()
            section.visit(rivals=1)

        for race in races():
            section = locked(waiters=0)
            race(section.visit, partial(relock, section))

    @schedules(1)
    def test_two_racing_calls_to_lock_take_turns(self):
        for race in races():
            visit = partial(CriticalSection().visit, rivals=1)
            race(visit, visit)

    @schedules(1)
    def test_a_failing_try_lock_races_with_lock_and_unlock(self):
        def attempt(mutex):
            if mutex.try_lock():
                mutex.unlock()

        for waiters, name, order in product([0, 1], ["lock", "unlock"], [1, -1]):
            for race in races():
                section = locked(waiters)
                mutex, what = (
                    section.mutex,
                    f"try_lock races with {name}, with {waiters=}",
                )
                rival = Thread(target=section.visit).start if name == "lock" else mutex.unlock
                race(*[partial(attempt, mutex), rival][::order])
                if name == "lock":
                    mutex.unlock()
                settle()
                expect(f"{what}: the threads left asleep", len(section.futex._sleepers), 0)
                expect(
                    f"{what}: try_lock once everyone has unlocked",
                    mutex.try_lock(),
                    True,
                )

    @schedules(60)
    def test_competing_threads_take_turns(self):
        for rivals in (0, 3):
            concurrently(*[partial(CriticalSection().visit, rivals)] * 4)


class CriticalSection:
    def __init__(self):
        self.futex = Futex()
        self.mutex, self.inside, self.done = Mutex(self.futex), 0, 0

    def visit(self, rivals=0):
        """Holds the lock until that many other threads are asleep or done."""
        self.mutex.lock()
        self.inside += 1
        expect("the number of threads that own the lock", self.inside, 1)
        pause(lambda: len(self.futex._sleepers) + self.done >= rivals)
        self.inside -= 1
        self.mutex.unlock()
        self.done += 1


def locked(waiters):
    section = CriticalSection()
    section.mutex.lock()
    for _ in range(waiters):
        Thread(target=section.visit).start()
    settle()
    expect(
        f"{waiters} threads want a held lock: those asleep in wait",
        len(section.futex._sleepers),
        waiters,
    )
    return section
