import thread_scheduler  # This patches `threading`, so it has to come before the answer.

# isort: split
import traceback
from contextlib import suppress
from functools import partial
from itertools import product
from threading import Event, Thread, current_thread

import worker_pool_bounded
from worker_pool_bounded import Discarded, Pool, PoolFull, PoolShutDown, Report

from practice import Rejected, TestCase, expect
from thread_scheduler import races, settle

RECHECK = "The slot may be gone when `wait` returns, so wait in a `while` loop, not under an `if`."
schedules = partial(thread_scheduler.explored, worker_pool_bounded)
with_stalls = thread_scheduler.with_stalls(worker_pool_bounded)


class Passed(Exception):
    """Ends a test before the scheduler can report the idle workers as a thread leak."""


def without_shutdown(test):
    """Runs a test under one schedule, and leaves the pool's workers waiting for jobs."""

    def scenario(self):
        test(self)
        raise Passed

    def run(self):
        with suppress(Passed):
            thread_scheduler.explore(partial(scenario, self), worker_pool_bounded, 1)

    return run


class Tests(TestCase):
    @without_shutdown
    def test_jobs_run_and_return_their_outcomes(self):
        pool, gate = Pool(2, 3), Event()
        slow = pool.submit(lambda: gate.wait() and 1)
        expect("a job that runs while another is blocked", pool.try_submit(lambda: 2).wait(), 2)

        failing = pool.submit(partial(fail, SystemExit))
        expect("waiting for a job that fails", outcome(failing.wait), "raises SystemExit")
        expect("the job after the failure", pool.submit(lambda: 3).wait(), 3)

        gate.set()
        expect("the job that was blocked", slow.wait(), 1)

    @schedules(4)
    def test_tickets_return_the_values(self):
        pool, values = Pool(2, 2), [7, None, 0, ValueError("returned, not raised")]
        tickets = [pool.submit(lambda value=value: value) for value in values]
        expect("waiting twice on each ticket", [t.wait() for t in tickets * 2], values * 2)
        expect("the report", pool.shutdown(drain=True), Report(done=4))

    @schedules(4)
    def test_jobs_run_in_order_on_the_pools_own_threads(self):
        pool, runs = Pool(1, 3), []
        for n in range(6):
            pool.submit(lambda n=n: runs.append((n, current_thread())))
        stack = pool.submit(lambda: [frame for frame, _ in traceback.walk_stack(None)]).wait()
        modules = {frame.f_globals["__name__"] for frame in stack}
        expect("uses ThreadPoolExecutor", "concurrent.futures.thread" in modules, False)
        expect("the order of the jobs in Pool(1, 3)", [n for n, _ in runs], list(range(6)))
        expect("the number of threads that ran them", len({thread for _, thread in runs}), 1)
        pool.shutdown(drain=True)

    @schedules(4)
    def test_a_worker_survives_exceptions(self):
        pool, errors = Pool(1, 3), [ZeroDivisionError, SystemExit, Canceled]
        tickets = [pool.submit(partial(fail, error)) for error in errors]
        tickets.append(pool.submit(lambda: "ok"))
        wanted = [f"raises {error.__name__}" for error in errors] + ["ok"]
        expect("waiting twice on each ticket", [outcome(t.wait) for t in tickets * 2], wanted * 2)
        expect("the report", pool.shutdown(drain=False), Report(done=1, failed=3))

    @schedules(2)
    def test_a_job_that_raises_one_of_the_pools_exceptions_has_failed(self):
        for error in (Discarded, PoolFull, PoolShutDown):
            pool, result = Pool(1, 1), f"raises {error.__name__}"
            ticket = pool.submit(partial(fail, error))
            expect(f"waiting for a job that {result}", outcome(ticket.wait), result)
            expect(f"the report after a job {result}", pool.shutdown(drain=True), Report(failed=1))

    @schedules(8)
    def test_a_full_queue_blocks_or_rejects(self):
        pool, gate, started, _ = busy_pool(3, 2)
        expect("Pool(3, 2) has 5 slow jobs; the ones that started", sorted(started), [0, 1, 2])
        expect("try_submit on a full queue", Call(pool.try_submit, int).state(), "raises PoolFull")
        calls = [Call(pool.submit, int) for _ in range(3)]
        expect("3 calls to submit on a full queue", [c.state() for c in calls], ["blocked"] * 3)
        gate.set()
        expect("the calls once the jobs finish", submit_states(calls), ["a ticket"] * 3)
        expect("try_submit on an idle pool", pool.try_submit(lambda: 5).wait(), 5)
        expect("the report", pool.shutdown(drain=True), Report(done=9))

    @schedules(12)
    def test_each_free_slot_admits_one_caller(self):
        pool, first, second, tried = Pool(1, 1), Event(), Event(), []
        pool.submit(first.wait)
        pool.submit(lambda: (tried.append(outcome(pool.try_submit, int)), second.wait()))
        calls = [Call(pool.submit, second.wait) for _ in range(2)]
        settle()
        first.set()
        accepted = submit_states(calls).count("a ticket")
        barged = tried != ["raises PoolFull"]
        if accepted + barged > 1:
            raise Rejected(f"3 callers raced for 1 free slot, and more than one got it\n{RECHECK}")
        expect("the jobs accepted when 3 callers race for 1 free slot", accepted + barged, 1)
        second.set()
        expect("the 2 submit calls once the jobs finish", submit_states(calls), ["a ticket"] * 2)
        expect("the report", pool.shutdown(drain=True), Report(done=4 + barged))

    @schedules(12)
    def test_a_worker_that_wakes_to_an_empty_queue_keeps_waiting(self):
        pool, gate, started = Pool(2, 2), Event(), []
        for _ in range(2):
            settle()
            pool.submit(lambda: pool.submit(int))  # Either worker can take the inner job.
        settle()
        for _ in range(2):
            pool.submit(lambda: started.append(True) or gate.wait())
        settle()
        expect("2 workers have competed for jobs; the jobs they now run at once", len(started), 2)
        gate.set()
        pool.shutdown(drain=True)

    @schedules(4)
    def test_a_job_can_submit_another_job(self):
        pool = Pool(2, 1)
        expect("the inner job's value", pool.submit(lambda: pool.submit(int).wait()).wait(), 0)
        pool.shutdown(drain=True)

    @with_stalls
    def test_a_job_that_arrives_as_another_ends_still_runs(self):
        def submit_in_turn():
            jobs = int, lambda: 1 / 0, int
            return [outcome(pool.submit(job).wait) for job in jobs]

        pool = Pool(1, 1)
        what = "3 jobs in Pool(1, 1), each submitted as soon as the previous one has a result"
        expect(what, Call(submit_in_turn).state(), [0, "raises ZeroDivisionError", 0])
        pool.shutdown(drain=True)

    @schedules(1)
    def test_submit_notices_a_slot_that_is_freed_as_it_starts_to_wait(self):
        for race in races():
            pool, gate, _, _ = busy_pool(1, 1)
            ticket, _ = race(partial(pool.submit, int), gate.set)
            expect(
                "the result of a job that was submitted as a full queue emptied",
                ticket.wait(),
                0,
            )
            pool.shutdown(drain=True)

    @with_stalls
    def test_shutdown_counts_jobs_that_end_at_the_same_time(self):
        for job, report in ((int, Report(done=2)), (lambda: 1 / 0, Report(failed=2))):
            pool = Pool(2, 2)
            pool.submit(job)
            pool.submit(job)
            expect("2 workers race to finish 2 jobs: the report", pool.shutdown(drain=True), report)

    @schedules(4)
    def test_shutdown_rejects_new_and_blocked_callers(self):
        for drain in (True, False):
            pool, gate, _, _ = busy_pool(1, 1)
            calls = [Call(pool.submit, int), Call(pool.submit, int)]
            settle()
            Call(pool.shutdown, drain).state()
            calls += [Call(pool.submit, int), Call(pool.try_submit, int)]
            what = f"2 blocked calls, a new submit and a try_submit during shutdown({drain=})"
            expect(what, [call.state() for call in calls], ["raises PoolShutDown"] * 4)
            gate.set()
            settle()
            expect("submit after shutdown", Call(pool.submit, int).state(), "raises PoolShutDown")

    @schedules(4)
    def test_shutdown_drains_or_discards_the_queue(self):
        for drain, report in ((True, Report(done=4)), (False, Report(done=2, discarded=2))):
            pool, gate, started, tickets = busy_pool(2, 2)
            waits, call = [Call(t.wait) for t in tickets[2:] * 2], Call(pool.shutdown, drain)
            what = f"shutdown({drain=}) with 2 running and 2 queued jobs"
            expect(what, call.state(), "blocked")
            wanted = ["blocked" if drain else "raises Discarded"] * 4
            expect(f"{what}: 2 waits on each queued job", [w.state() for w in waits], wanted)
            gate.set()
            expect(f"{what}, once the jobs can finish", call.state(), report)
            expect(f"{what}: the jobs that ran", sorted(started), list(range(report.done)))

    @schedules(32)
    def test_no_job_is_lost_in_a_race_with_shutdown(self):
        for drain in (True, False):
            pool = Pool(1, 2)
            calls = [Call(submit, int) for submit in (pool.submit, pool.try_submit, pool.submit)]
            report = pool.shutdown(drain)
            results = [Call(c.result.wait).state() for c in calls if c.state() == "a ticket"]
            what = "3 submissions race with shutdown; "
            stuck = "blocked" in results + [call.state() for call in calls]
            expect(what + "a caller or a ticket stays blocked", stuck, False)
            wanted = Report(results.count(0), 0, 0 if drain else results.count("raises Discarded"))
            if report != wanted:
                # The numbers depend on the schedule, so they stay out of the message.
                print(f"The tickets add up to {wanted}, but shutdown returned {report}.")
            expect(what + "the report matches the tickets", report == wanted, True)

    @schedules(1)
    def test_try_submit_races_with_another_call_for_the_last_slot(self):
        for name in ("submit", "try_submit"):
            for race in races():
                pool, gate = Pool(1, 1), Event()
                pool.submit(gate.wait)
                settle()
                rival = partial(Call, getattr(pool, name), int)
                result, call = race(partial(outcome, pool.try_submit, int), rival)
                accepted = (result != "raises PoolFull") + (call.state() == "a ticket")
                expect(f"try_submit and {name} race for 1 slot: the jobs accepted", accepted, 1)
                gate.set()
                pool.shutdown(drain=True)

    @schedules(1)
    def test_try_submit_races_with_submit_and_each_gets_its_own_ticket(self):
        for order in (1, -1):
            for race in races():
                pool = Pool(1, 2)
                calls = partial(pool.try_submit, lambda: "a"), partial(pool.submit, lambda: "b")
                values = [ticket.wait() for ticket in race(*calls[::order])[::order]]
                expect("try_submit(a) races with submit(b): the tickets return", values, ["a", "b"])
                pool.shutdown(drain=True)

    @schedules(1)
    def test_shutdown_can_interrupt_a_submission_and_vice_versa(self):
        for name, order in product(["submit", "try_submit"], [1, -1]):
            for race in races():
                pool = Pool(1, 1)
                calls = partial(outcome, getattr(pool, name), int), partial(pool.shutdown, False)
                ticket, report = race(*calls[::order])[::order]
                result = ticket if ticket == "raises PoolShutDown" else Call(ticket.wait).state()
                what = f"{name} races with shutdown(drain=False)"
                expect(f"{what}: the ticket stays blocked", result == "blocked", False)
                wanted = Report(done=int(result == 0), discarded=int(result == "raises Discarded"))
                expect(f"{what}: the report", report, wanted)

    @schedules(1)
    def test_shutdown_races_with_a_submission_to_a_full_queue(self):
        for name in ("submit", "try_submit"):
            for race in races():
                pool, gate, _, _ = busy_pool(1, 1)
                submit = partial(outcome, getattr(pool, name), int)
                result, shutdown = race(submit, partial(Call, pool.shutdown, True))
                what = f"{name} on a full queue races with shutdown(drain=True)"
                if (name, result) != ("try_submit", "raises PoolFull"):
                    expect(what, result, "raises PoolShutDown")
                gate.set()
                expect(f"{what}: the report", shutdown.state(), Report(done=2))


class Canceled(BaseException):
    """Like `asyncio.CancelledError`, this is not an `Exception`."""


def outcome(function, *args):
    try:
        return function(*args)
    except (PoolFull, PoolShutDown, Discarded, ZeroDivisionError, SystemExit, Canceled) as error:
        return f"raises {type(error).__name__}"


class Call:
    """Calls a function on another thread."""

    def __init__(self, function, *args):
        self.result = "blocked"
        Thread(target=lambda: setattr(self, "result", outcome(function, *args))).start()

    def state(self):
        settle()
        return "a ticket" if hasattr(self.result, "wait") else self.result


def submit_states(calls):
    states = [call.state() for call in calls]
    if "raises PoolFull" in states:
        raise Rejected(f"a blocked submit raised PoolFull instead of waiting for room\n{RECHECK}")
    return states


def busy_pool(workers, capacity):
    """Returns a pool whose workers are all busy and whose queue is full, until `gate` is set."""
    pool, gate, started = Pool(workers, capacity), Event(), []
    jobs = [lambda n=n: started.append(n) or gate.wait() for n in range(workers + capacity)]
    tickets = [pool.submit(job) for job in jobs]
    settle()
    return pool, gate, started, tickets


def fail(error):
    raise error
