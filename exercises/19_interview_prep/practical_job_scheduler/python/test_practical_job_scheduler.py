from functools import partial

from practical_job_scheduler import Scheduler

from practice import TestCase, cases, fresh, mismatch, show

METHODS = {
    1: ["submit", "start_next", "complete", "cancel", "status"],
    2: ["submit_after", "blockers"],
    3: ["fail", "advance_to"],
    4: ["boost", "effective_priority"],
}
FIRST_CALLS = {
    2: ("submit_after", "a", 1, []),
    3: ("fail", "a"),
    4: ("boost", "a", 1),
}


class Checked:
    """Forwards calls to a new `Scheduler`, and checks the result of those that have `returns`."""

    def __init__(self, part=1):
        if part > 1:  # Until you start a part, its tests stop here.
            Checked().call(*FIRST_CALLS[part])
        self.subject, self.calls = Scheduler(), []

    def __getattr__(self, name):
        return partial(self.call, name)

    def call(self, name, *args, returns=...):
        if not hasattr(self.subject, name):
            part = next(n for n, names in METHODS.items() if name in names)
            raise NotImplementedError(f"step {part}: add the method `{name}`")
        self.calls.append((name, args))
        try:
            actual = getattr(self.subject, name)(*fresh(args))
        except NotImplementedError as error:
            error.args = error.args or (f"step 1: write `{name}`",)
            raise
        except Exception as error:
            last, earlier = self.describe_calls()
            raise AssertionError(f"{last}\nraised {type(error).__name__}\n{earlier}") from error
        if returns is not ... and actual != returns:
            last, earlier = self.describe_calls()
            raise AssertionError(f"{mismatch(last, show(returns), show(actual))}\n{earlier}")

    def describe_calls(self):
        *earlier, last = [f"{name}({', '.join(map(repr, args))})" for name, args in self.calls]
        return last, f"earlier calls: {', '.join(earlier) or 'none'}"


class Tests(TestCase):
    def test_part_1_example(self):
        scheduler = Checked()
        scheduler.submit("report", 1, returns=True)
        scheduler.submit("export", 5, returns=True)
        scheduler.start_next(returns="export")
        scheduler.cancel("export", returns=False)
        scheduler.complete("export", returns=True)
        scheduler.status("export", returns="done")
        scheduler.status("report", returns="queued")

    def test_part_1_job_is_queued_then_running_then_done(self):
        scheduler = Checked()
        scheduler.status("a", returns=None)
        scheduler.start_next(returns=None)
        scheduler.submit("a", 0, returns=True)
        scheduler.status("a", returns="queued")
        scheduler.start_next(returns="a")
        scheduler.status("a", returns="running")
        scheduler.start_next(returns=None)
        scheduler.complete("a", returns=True)
        scheduler.status("a", returns="done")

    def test_part_1_starts_the_highest_priority_first(self):
        scheduler = Checked()
        scheduler.submit("a", -1)
        scheduler.submit("b", 5_000_000_000)
        scheduler.submit("c", -7)
        scheduler.start_next(returns="b")
        scheduler.submit("d", 0)
        scheduler.start_next(returns="d")
        scheduler.start_next(returns="a")
        scheduler.start_next(returns="c")

    def test_part_1_breaks_ties_by_submission_order(self):
        scheduler = Checked()
        scheduler.submit("b", 1)
        scheduler.submit("c", 1)
        scheduler.submit("a", 1)
        scheduler.start_next(returns="b")
        scheduler.start_next(returns="c")
        scheduler.start_next(returns="a")

    def test_part_1_never_reuses_an_id(self):
        scheduler = Checked()
        scheduler.submit("a", 1)
        scheduler.submit("b", 2)
        scheduler.submit("a", 3, returns=False)
        scheduler.start_next(returns="b")
        scheduler.complete("b")
        scheduler.cancel("a")
        scheduler.submit("a", 1, returns=False)
        scheduler.submit("b", 1, returns=False)
        scheduler.start_next(returns=None)

    def test_part_1_completes_only_a_running_job(self):
        scheduler = Checked()
        scheduler.complete("a", returns=False)
        scheduler.submit("a", 1)
        scheduler.complete("a", returns=False)
        scheduler.start_next(returns="a")
        scheduler.complete("a", returns=True)
        scheduler.complete("a", returns=False)
        scheduler.cancel("a", returns=False)

    def test_part_1_cancels_only_a_queued_job(self):
        scheduler = Checked()
        scheduler.cancel("a", returns=False)
        scheduler.submit("a", 2)
        scheduler.submit("b", 1)
        scheduler.cancel("a", returns=True)
        scheduler.cancel("a", returns=False)
        scheduler.complete("a", returns=False)
        scheduler.status("a", returns="canceled")
        scheduler.start_next(returns="b")
        scheduler.cancel("b", returns=False)
        scheduler.status("b", returns="running")

    def test_part_1_matches_the_model_on_random_calls(self):
        compare_with_model(part=1)

    def test_part_2_example(self):
        scheduler = Checked(part=2)
        scheduler.submit("load", 1)
        scheduler.submit_after("report", 9, ["load"], returns=True)
        scheduler.submit_after("email", 9, ["report"], returns=True)
        scheduler.blockers("email", returns=["load", "report"])
        scheduler.start_next(returns="load")
        scheduler.complete("load")
        scheduler.status("report", returns="queued")
        scheduler.status("email", returns="blocked")

    def test_part_2_waits_until_every_dependency_is_done(self):
        scheduler = Checked(part=2)
        scheduler.submit("a", 1)
        scheduler.submit("b", 1)
        scheduler.submit_after("c", 9, ["a", "b", "a"], returns=True)
        scheduler.start_next(returns="a")
        scheduler.start_next(returns="b")
        scheduler.start_next(returns=None)
        scheduler.complete("a")
        scheduler.status("c", returns="blocked")
        scheduler.complete("c", returns=False)
        scheduler.complete("b")
        scheduler.start_next(returns="c")

    def test_part_2_is_queued_if_it_has_nothing_to_wait_for(self):
        scheduler = Checked(part=2)
        scheduler.submit_after("a", 1, [], returns=True)
        scheduler.start_next(returns="a")
        scheduler.complete("a")
        scheduler.submit_after("b", 1, ["a"], returns=True)
        scheduler.status("b", returns="queued")
        scheduler.start_next(returns="b")

    def test_part_2_rejects_unknown_and_canceled_dependencies(self):
        scheduler = Checked(part=2)
        scheduler.submit("a", 1)
        scheduler.submit("b", 1)
        scheduler.cancel("b")
        scheduler.submit_after("c", 1, ["a", "x"], returns=False)
        scheduler.submit_after("c", 1, ["a", "b"], returns=False)
        scheduler.submit_after("c", 1, ["c"], returns=False)
        scheduler.submit_after("a", 1, [], returns=False)
        scheduler.status("c", returns=None)
        scheduler.submit("c", 1, returns=True)
        scheduler.cancel("a")
        scheduler.status("c", returns="queued")

    def test_part_2_unblocked_job_keeps_its_submission_order(self):
        scheduler = Checked(part=2)
        scheduler.submit("a", 5)
        scheduler.submit("d", 1)
        scheduler.submit_after("c", 1, ["a"])
        scheduler.submit("b", 1)
        scheduler.start_next(returns="a")
        scheduler.complete("a")
        scheduler.start_next(returns="d")
        scheduler.start_next(returns="c")
        scheduler.start_next(returns="b")

    def test_part_2_cancels_indirect_dependents(self):
        scheduler = Checked(part=2)
        scheduler.submit("a", 1)
        scheduler.submit_after("b", 1, ["a"])
        scheduler.submit_after("c", 1, ["a", "b"])
        scheduler.submit_after("d", 1, ["c"])
        scheduler.cancel("b", returns=True)
        scheduler.status("d", returns="canceled")
        scheduler.cancel("d", returns=False)
        scheduler.start_next(returns="a")
        scheduler.complete("a")
        scheduler.status("b", returns="canceled")
        scheduler.start_next(returns=None)

    def test_part_2_lists_each_blocker_once(self):
        scheduler = Checked(part=2)
        scheduler.submit("z", 1)
        scheduler.submit_after("c", 1, ["z"])
        scheduler.submit_after("b", 1, ["z"])
        scheduler.submit_after("d", 1, ["c", "b"])
        scheduler.start_next()
        scheduler.blockers("d", returns=["b", "c", "z"])
        scheduler.complete("z")
        scheduler.cancel("b")
        scheduler.blockers("d", returns=["b", "c"])
        scheduler.blockers("z", returns=[])
        scheduler.blockers("x", returns=[])

    def test_part_2_matches_the_model_on_random_calls(self):
        compare_with_model(part=2)

    def test_part_3_example(self):
        scheduler = Checked(part=3)
        scheduler.submit("export", 1)
        scheduler.start_next(returns="export")
        scheduler.fail("export", returns=True)
        scheduler.advance_to(10)
        scheduler.start_next(returns="export")
        scheduler.advance_to(89)
        scheduler.status("export", returns="delayed")
        scheduler.advance_to(90)
        scheduler.status("export", returns="queued")

    def test_part_3_fails_only_a_running_job(self):
        scheduler = Checked(part=3)
        scheduler.fail("a", returns=False)
        scheduler.submit("a", 1)
        scheduler.fail("a", returns=False)
        scheduler.start_next()
        scheduler.fail("a", returns=True)
        scheduler.fail("a", returns=False)
        scheduler.complete("a", returns=False)
        scheduler.advance_to(10)
        scheduler.start_next(returns="a")
        scheduler.complete("a", returns=True)
        scheduler.fail("a", returns=False)

    def test_part_3_delays_for_10_and_then_20_seconds(self):
        scheduler = Checked(part=3)
        scheduler.submit("a", 1)
        scheduler.start_next()
        scheduler.advance_to(5)
        scheduler.fail("a")
        scheduler.advance_to(14)
        scheduler.start_next(returns=None)
        scheduler.advance_to(15)
        scheduler.start_next(returns="a")
        scheduler.fail("a")
        scheduler.advance_to(34)
        scheduler.status("a", returns="delayed")
        scheduler.advance_to(35)
        scheduler.status("a", returns="queued")

    def test_part_3_times_out_60_seconds_after_the_start(self):
        scheduler = Checked(part=3)
        scheduler.submit("a", 1)
        scheduler.submit("b", 1)
        scheduler.advance_to(1_700_000_000)
        scheduler.start_next()
        scheduler.start_next()
        scheduler.advance_to(1_700_000_059)
        scheduler.complete("a", returns=True)
        scheduler.advance_to(1_700_000_060)
        scheduler.complete("b", returns=False)
        scheduler.status("b", returns="delayed")
        scheduler.status("a", returns="done")

    def test_part_3_one_jump_covers_a_timeout_and_its_delay(self):
        scheduler = Checked(part=3)
        scheduler.submit("a", 1)
        scheduler.submit("b", 1)
        scheduler.start_next()
        scheduler.start_next()
        scheduler.advance_to(70)
        scheduler.status("b", returns="queued")
        scheduler.start_next(returns="a")
        scheduler.advance_to(1000)
        scheduler.start_next(returns="a")

    def test_part_3_retry_gets_its_own_60_seconds(self):
        scheduler = Checked(part=3)
        scheduler.submit("a", 1)
        scheduler.start_next()
        scheduler.fail("a")
        scheduler.advance_to(30)
        scheduler.start_next(returns="a")
        scheduler.advance_to(89)
        scheduler.status("a", returns="running")
        scheduler.advance_to(90)
        scheduler.status("a", returns="delayed")

    def test_part_3_retry_keeps_its_submission_order(self):
        scheduler = Checked(part=3)
        scheduler.submit("b", 1)
        scheduler.submit("a", 1)
        scheduler.start_next(returns="b")
        scheduler.fail("b")
        scheduler.advance_to(10)
        scheduler.start_next(returns="b")

    def test_part_3_canceled_job_is_not_retried(self):
        scheduler = Checked(part=3)
        scheduler.submit("a", 1)
        scheduler.submit_after("b", 1, ["a"])
        scheduler.start_next()
        scheduler.fail("a")
        scheduler.status("b", returns="blocked")
        scheduler.cancel("a", returns=True)
        scheduler.advance_to(100)
        scheduler.start_next(returns=None)
        scheduler.status("b", returns="canceled")

    def test_part_3_third_failure_is_final(self):
        scheduler = Checked(part=3)
        scheduler.submit("a", 1)
        scheduler.submit_after("b", 1, ["a"])
        scheduler.start_next()
        scheduler.advance_to(100)
        scheduler.start_next()
        scheduler.advance_to(200)
        scheduler.start_next()
        scheduler.fail("a", returns=True)
        scheduler.advance_to(300)
        scheduler.status("a", returns="failed")
        scheduler.status("b", returns="canceled")
        scheduler.cancel("a", returns=False)
        scheduler.submit_after("c", 1, ["a"], returns=False)
        scheduler.blockers("b", returns=["a"])

    def test_part_3_third_timeout_cancels_dependents(self):
        scheduler = Checked(part=3)
        scheduler.submit("a", 1)
        scheduler.submit_after("b", 1, ["a"])
        scheduler.submit_after("c", 1, ["b"])
        scheduler.start_next()
        scheduler.fail("a")
        scheduler.advance_to(10)
        scheduler.start_next()
        scheduler.fail("a")
        scheduler.advance_to(30)
        scheduler.start_next()
        scheduler.advance_to(90)
        scheduler.status("c", returns="canceled")
        scheduler.status("a", returns="failed")

    def test_part_3_delay_also_applies_to_a_job_with_dependencies(self):
        scheduler = Checked(part=3)
        scheduler.submit("a", 1)
        scheduler.submit_after("b", 9, ["a"])
        scheduler.submit("c", 1)
        scheduler.start_next(returns="a")
        scheduler.complete("a")
        scheduler.start_next(returns="b")
        scheduler.fail("b")
        scheduler.start_next(returns="c")
        scheduler.complete("c")
        scheduler.status("b", returns="delayed")
        scheduler.advance_to(10)
        scheduler.start_next(returns="b")

    def test_part_3_matches_the_model_on_random_calls(self):
        compare_with_model(part=3)

    def test_part_4_example(self):
        scheduler = Checked(part=4)
        scheduler.submit("load", 1)
        scheduler.submit("backup", 5)
        scheduler.submit_after("report", 7, ["load"])
        scheduler.effective_priority("load", returns=1)
        scheduler.boost("report", 9, returns=True)
        scheduler.effective_priority("load", returns=9)
        scheduler.cancel("report")
        scheduler.start_next(returns="backup")

    def test_part_4_boost_changes_the_order(self):
        scheduler = Checked(part=4)
        scheduler.submit("a", 1)
        scheduler.submit("b", 5)
        scheduler.submit("c", 1)
        scheduler.submit("d", 1)
        scheduler.boost("c", 5, returns=True)
        scheduler.boost("a", 5)
        scheduler.boost("d", 6)
        scheduler.start_next(returns="d")
        scheduler.start_next(returns="a")
        scheduler.start_next(returns="b")
        scheduler.start_next(returns="c")
        scheduler.start_next(returns=None)

    def test_part_4_boosts_only_an_unfinished_job(self):
        scheduler = Checked(part=4)
        scheduler.boost("a", 9, returns=False)
        scheduler.effective_priority("a", returns=None)
        scheduler.submit("a", 1)
        scheduler.submit("b", 1)
        scheduler.start_next()
        scheduler.boost("a", 9, returns=True)
        scheduler.complete("a")
        scheduler.cancel("b")
        scheduler.boost("a", 9, returns=False)
        scheduler.boost("b", 9, returns=False)
        scheduler.effective_priority("a", returns=None)
        scheduler.effective_priority("b", returns=None)

    def test_part_4_new_boost_replaces_the_old_one(self):
        scheduler = Checked(part=4)
        scheduler.submit("a", -5)
        scheduler.submit("b", 2)
        scheduler.effective_priority("a", returns=-5)
        scheduler.boost("a", 9)
        scheduler.boost("a", 0)
        scheduler.effective_priority("a", returns=0)
        scheduler.boost("a", -8)
        scheduler.effective_priority("a", returns=-5)
        scheduler.start_next(returns="b")

    def test_part_4_indirect_dependencies_inherit_a_boost(self):
        scheduler = Checked(part=4)
        scheduler.submit("x", 5)
        scheduler.submit("a", 1)
        scheduler.submit_after("b", 99, ["a"])
        scheduler.submit_after("c", 1, ["b"])
        scheduler.submit_after("d", 1, ["c"])
        scheduler.boost("c", 9)
        scheduler.effective_priority("a", returns=9)
        scheduler.effective_priority("b", returns=99)
        scheduler.effective_priority("d", returns=1)
        scheduler.start_next(returns="a")

    def test_part_4_falls_back_to_the_next_highest_boost(self):
        scheduler = Checked(part=4)
        scheduler.submit("a", 1)
        scheduler.submit_after("b", 1, ["a"])
        scheduler.submit_after("c", 1, ["a"])
        scheduler.submit_after("d", 1, ["a"])
        scheduler.boost("b", 5)
        scheduler.boost("c", 9)
        scheduler.boost("d", 7)
        scheduler.effective_priority("a", returns=9)
        scheduler.cancel("c")
        scheduler.effective_priority("a", returns=7)
        scheduler.boost("d", 2)
        scheduler.effective_priority("a", returns=5)

    def test_part_4_boost_ends_when_a_dependency_is_canceled(self):
        scheduler = Checked(part=4)
        scheduler.submit("a", 1)
        scheduler.submit("b", 1)
        scheduler.submit_after("c", 1, ["a", "b"])
        scheduler.boost("c", 9)
        scheduler.cancel("a")
        scheduler.effective_priority("b", returns=1)
        scheduler.boost("c", 9, returns=False)

    def test_part_4_boost_lasts_through_retries(self):
        scheduler = Checked(part=4)
        scheduler.submit("a", 1)
        scheduler.submit("b", 5)
        scheduler.submit_after("c", 1, ["a", "b"])
        scheduler.boost("c", 9)
        scheduler.boost("a", 10)
        scheduler.start_next(returns="a")
        scheduler.advance_to(70)
        scheduler.start_next(returns="a")
        scheduler.fail("a")
        scheduler.effective_priority("a", returns=10)
        scheduler.advance_to(90)
        scheduler.start_next(returns="a")
        scheduler.advance_to(150)
        scheduler.effective_priority("b", returns=5)
        scheduler.effective_priority("a", returns=None)
        scheduler.boost("a", 9, returns=False)

    def test_part_4_matches_the_model_on_random_calls(self):
        compare_with_model(part=4)


def compare_with_model(part):
    for rng, size in cases(150, 50):
        scheduler, model, calls = Checked(part), Model(), [("submit", "a", 0)]
        now = 0
        for _ in range(size):
            now += rng.choice([0, 10])
            job, priority = rng.choice("abcde"), rng.randint(-1, 2)
            needs = [rng.choice("ab"), rng.choice("abcde")][: rng.randint(1, 2)]
            choices = [
                ("submit", job, priority),
                ("submit", job, priority),
                ("start_next",),
                ("start_next",),
                ("complete", job),
                ("cancel", job),
                ("status", job),
                ("status", job),
                ("submit_after", job, priority, needs),
                ("submit_after", job, priority, needs),
                ("submit_after", job, priority, needs),
                ("blockers", job),
                ("fail", job),
                ("advance_to", now),
                ("advance_to", now),
                ("boost", job, priority + 1),
                ("boost", job, priority + 1),
                ("effective_priority", job),
                ("effective_priority", job),
            ]
            calls.append(rng.choice(choices[: [8, 12, 15, 19][part - 1]]))
        for name, *args in calls:
            scheduler.call(name, *args, returns=getattr(model, name)(*args))


# The model solves all four parts, so don't read it until you have finished.
class Model:
    """Stores every status, and updates them all after each change."""

    def __init__(self):
        self.statuses, self.priorities, self.needs, self.boosts = {}, {}, {}, {}
        self.attempts, self.timers, self.now = {}, {}, 0

    def change(self, job, old, new):
        if self.status(job) not in old.split():
            return False
        self.statuses[job] = new
        for other, status in self.statuses.items():
            needs = {self.status(need) for need in self.needs[other]}
            if needs & {"canceled", "failed"}:
                self.statuses[other] = "canceled"
            elif status == "blocked" and needs <= {"done"}:
                self.statuses[other] = "queued"
        return True

    def status(self, job):
        return self.statuses.get(job)

    def submit(self, job, priority):
        return self.submit_after(job, priority, [])

    def submit_after(self, job, priority, needs):
        if self.status(job) or {None, "canceled", "failed"} & set(map(self.status, needs)):
            return False
        self.statuses[job], self.priorities[job], self.attempts[job] = "new", priority, 0
        self.needs[job] = set(needs).union(*map(self.needs.get, needs))
        return self.change(job, "new", "blocked")

    def start_next(self):
        queued = [job for job, status in self.statuses.items() if status == "queued"]
        if job := max(queued, key=self.effective_priority, default=None):
            self.statuses[job], self.timers[job] = "running", self.now + 60
            self.attempts[job] += 1
        return job

    def complete(self, job):
        return self.change(job, "running", "done")

    def cancel(self, job):
        return self.change(job, "queued blocked delayed", "canceled")

    def blockers(self, job):
        return sorted(need for need in self.needs.get(job, []) if self.status(need) != "done")

    def fail(self, job):
        if self.status(job) != "running":
            return False
        self.timers[job] = self.now + 10 * self.attempts[job]
        return self.change(job, "running", "delayed" if self.attempts[job] < 3 else "failed")

    def advance_to(self, now):
        while self.now < now:
            self.now += 10  # Every time in the random calls is a multiple of 10.
            for job, at in self.timers.items():
                if at == self.now and not self.fail(job):
                    self.change(job, "delayed", "queued")

    def is_unfinished(self, job):
        return self.status(job) not in (None, "done", "canceled", "failed")

    def boost(self, job, priority):
        if self.is_unfinished(job):
            self.boosts[job] = priority
        return self.is_unfinished(job)

    def effective_priority(self, job):
        boosted = filter(self.is_unfinished, self.boosts)
        boosts = [self.boosts[other] for other in boosted if job in {other, *self.needs[other]}]
        return max([self.priorities[job], *boosts]) if self.is_unfinished(job) else None
