import thread_scheduler  # This patches `threading`, so it has to come before the answer.

# isort: split
from dataclasses import replace
from functools import partial
from itertools import permutations
from threading import Thread

import breaker_state_machine
from breaker_state_machine import Breaker, BreakerBusy, BreakerOpen, Config, Outcome

from practice import TestCase, cases, mismatch
from thread_scheduler import check_atomic, races, settle

CONFIG = Config(window=60, min_calls=4, percent=50, pause=10, max_pause=35, trials=1)
OUTCOMES = {"S": Outcome.SUCCESS, "F": Outcome.FAILURE, "I": Outcome.IGNORED}
with_threads = thread_scheduler.explored(breaker_state_machine, schedules=1, polling=True)


def try_acquire(breaker):
    try:
        return "a permit", breaker.acquire()
    except BreakerOpen as error:
        return f"BreakerOpen({error.retry_at:g})", None
    except BreakerBusy:
        return "BreakerBusy", None


class Script:
    """Runs each step on the breaker and on a model. Permits are numbered 0, 1, ... as issued."""

    def __init__(self, **options):
        self.config, self.now = replace(CONFIG, **options), 0
        self.breaker = Breaker(self.config, lambda: self.now)
        self.steps, self.permits = [], []
        self.valid, self.outcomes, self.pause, self.retry_at = set(), [], 0, 0

    def expect(self, expected, actual):
        if expected != actual:
            steps = f"{self.config}\n{', '.join(self.steps)}"
            raise AssertionError(mismatch(steps, expected, actual))

    def at(self, now):
        self.now = now
        self.steps.append(f"at second {now}")
        return self

    def acquire(self):
        expected = (
            "BreakerBusy" if self.pause and len(self.valid) >= self.config.trials else "a permit"
        )
        if self.now < self.retry_at:
            expected = f"BreakerOpen({self.retry_at:g})"
        actual, permit = try_acquire(self.breaker)
        self.steps.append("acquire()")
        self.expect(expected, actual)
        if actual == "a permit":
            self.steps[-1] += f" -> p{len(self.permits)}"
            self.valid.add(len(self.permits))
            self.permits.append(permit)
        return self

    def report(self, number, letter):
        self.steps.append(f"report(p{number}, {OUTCOMES[letter].name})")
        self.breaker.report(self.permits[number], OUTCOMES[letter])
        if number in self.valid:
            self.valid.remove(number)
            self.record(letter)
        return self

    def record(self, letter):
        if letter == "I":
            return
        self.outcomes.append((self.now, letter))
        recent = [letter for at, letter in self.outcomes if self.now - at < self.config.window]
        if self.pause:
            self.pause = min(2 * self.pause, self.config.max_pause) if letter == "F" else 0
        elif len(recent) >= self.config.min_calls:
            if 100 * recent.count("F") < self.config.percent * len(recent):
                return
            self.pause = self.config.pause
        else:
            return
        self.valid, self.outcomes, self.retry_at = set(), [], self.now + self.pause

    def run(self, letters):
        for letter in letters:
            self.acquire().report(len(self.permits) - 1, letter)
            self.steps[-2:] = [OUTCOMES[letter].name]
        return self

    def call(self, result, letter, *ignore):
        def function():
            runs.append(result)
            if isinstance(result, BaseException):
                raise result
            return result

        runs, is_error = [], isinstance(result, BaseException)
        expected = f"{'raises' if is_error else 'returns'} {result!r}"
        self.steps.append(
            f"call(a function that {expected}, ignore={[c.__name__ for c in ignore]})"
        )
        try:
            actual = f"returns {self.breaker.call(function, ignore)!r}"
        except NotImplementedError:
            raise
        except BaseException as error:
            actual = f"raises {error!r}" if runs else f"raises {type(error).__name__}"
        if letter in OUTCOMES:
            self.expect(f"{expected}, 1 run", f"{actual}, {len(runs)} run")
            self.record(letter)
        else:
            self.expect(f"raises {letter}", actual)
        return self


def action(script, name, permit):
    """Returns a function that calls `acquire`, or reports the outcome `name` for a permit."""
    if name == "acquire":
        return lambda: try_acquire(script.breaker)[0]

    def report():
        script.breaker.report(script.permits[permit], Outcome[name])

    return report


class Tests(TestCase):
    def test_stays_closed_below_the_minimum_call_count(self):
        Script().run("FFF").acquire().acquire()

    def test_opens_at_the_failure_rate_threshold(self):
        for letters in ["SFSF", "FFSS", "SSSFF", "SSSFFF"]:
            Script().at(4).run(letters).acquire()
        Script(min_calls=25, percent=28).run("S" * 18 + "F" * 7).acquire()
        Script(min_calls=50, percent=58).run("S" * 21 + "F" * 29).acquire()
        Script(min_calls=3, percent=67).run("SFF").acquire()

    def test_old_outcomes_expire(self):
        for now in [59.5, 60]:
            Script().run("FFF").at(now).run("F").acquire()
            Script().run("SSSSS").at(30).run("FFF").at(now).run("F").acquire()
        Script().acquire().at(50).report(0, "F").at(100).run("FFF").acquire()

    def test_half_open_breaker_limits_the_trial_calls(self):
        for trials in [1, 2]:
            Script(trials=trials).run("FFFF").at(9.5).acquire().at(10).acquire().acquire().acquire()

    def test_pause_doubles_up_to_the_cap_and_resets(self):
        script = Script().run("FFFF")
        for now in [10, 33, 68]:
            script.at(now).run("F").acquire()
        script.at(103).run("SFFFF").acquire().at(113).run("F").acquire()

    def test_ignored_outcome_only_frees_a_trial_slot(self):
        Script().run("FFFIII").run("F").at(10).run("II").acquire().acquire()
        Script().run("SSSSS").at(30).run("FFFF").at(60).run("I").acquire()

    def test_stale_permit_has_no_effect(self):
        for letter in "SFI":
            Script().acquire().run("FFFF").at(5).report(0, letter).acquire()
            Script().acquire().run("FFFF").at(10).acquire().report(0, letter).acquire()
            Script().acquire().run("FFFF").at(10).run("SFFF").report(0, letter).acquire()
            script = Script(trials=2).run("FFFF").at(10).acquire().run("F").at(30).acquire()
            script.acquire().report(4, letter).acquire()
            script = Script(trials=2).run("FFFF").at(10).acquire().run("SFFF")
            script.report(4, letter).acquire()

    def test_matches_the_model_on_random_scripts(self):
        for rng, size in cases(200, 50):
            limits = {"min_calls": rng.randint(1, 3), "trials": rng.randint(1, 3)}
            script = Script(
                window=5, percent=rng.choice([34, 50, 100]), pause=2, max_pause=7, **limits
            )
            reported = set()
            for _ in range(size):
                held = [number for number in range(len(script.permits)) if number not in reported]
                if rng.random() < 0.2:
                    script.at(script.now + rng.choice([0.5, 1, 2, 3, 4]))
                elif held and rng.random() < 0.5:
                    reported.add(number := rng.choice(held))
                    script.report(number, rng.choice("SFFI"))
                else:
                    script.acquire()

    def test_call_reports_the_outcome_of_the_function(self):
        calls = [(42, "S"), (None, "S"), (False, "S"), (OSError(), "F"), (BreakerBusy(), "F")]
        calls += [(OSError(), "F", KeyError), (KeyError(), "I", OSError, LookupError)]
        for call in [*calls, (KeyboardInterrupt(), "I"), (SystemExit(), "I")]:
            Script().run("SSF").call(*call).acquire()
            Script().run("FFFF").at(10).call(*call).acquire().acquire()

    def test_rejected_call_does_not_run_the_function(self):
        script = Script().run("FFFF").call(42, "BreakerOpen").at(10).acquire()
        script.call(42, "BreakerBusy").acquire()

    @with_threads
    def test_lock_is_not_held_while_the_function_runs(self):
        def function():
            other = Thread(target=script.breaker.call, args=[int])
            other.start()
            settle()
            return "it has to wait" if other.is_alive() else "it finishes"

        script = Script()
        script.steps.append("a second thread makes a call while the first one's function runs")
        script.expect("it finishes", script.breaker.call(function))

    @with_threads
    def test_call_that_outlasts_an_opening_has_no_effect(self):
        script = Script()
        script.steps.append("call() starts")
        script.breaker.call(lambda: script.run("FFFF").at(10))
        script.steps.append("its function returns")
        script.acquire().acquire()

    @with_threads
    def test_racing_callers_do_not_exceed_the_trial_limit(self):
        for race in races():
            script = Script().run("FFFF").at(10)
            script.steps.append("two threads call acquire()")
            results = race(*[partial(try_acquire, script.breaker)] * 2)
            script.expect(["BreakerBusy", "a permit"], sorted(result for result, _ in results))

    @with_threads
    def test_racing_callers_each_get_a_valid_permit(self):
        for letters, outcome in [("FF", "F"), ("FFFF", "I")]:
            for race in races():
                script = Script(trials=2).run(letters).at(10)
                first, second = len(letters), len(letters) + 1
                script.steps.append(f"two threads call acquire() -> p{first} and p{second}")
                for result, permit in race(*[partial(try_acquire, script.breaker)] * 2):
                    script.expect("a permit", result)
                    script.permits.append(permit)
                script.valid |= {first, second}
                script.report(first, outcome).report(second, outcome).acquire().acquire().acquire()

    @with_threads
    def test_racing_failures_open_the_breaker_once(self):
        for letters in ["FFF", "FFFF"]:
            for race in races():
                script = Script(trials=2).run(letters).at(10).acquire().acquire()
                script.record("F")
                script.steps.append("two threads report FAILURE for these permits")
                race(action(script, "FAILURE", -2), action(script, "FAILURE", -1))
                script.acquire()

    @with_threads
    def test_permit_from_a_race_with_opening_is_stale(self):
        for order in (1, -1):
            for race in races():
                script = Script().run("FFF").acquire()
                script.record("F")
                script.steps.append(
                    "one thread calls acquire() while another reports FAILURE for p3"
                )
                calls = partial(try_acquire, script.breaker), action(script, "FAILURE", 3)
                result, permit = race(*calls[::order])[::order][0]
                if result == "a permit":
                    script.steps.append("the first thread gets p4")
                    script.permits.append(permit)
                    script.at(10).report(4, "F")
                script.acquire()

    @with_threads
    def test_racing_calls_take_effect_one_after_the_other(self):
        def run(names, race):
            script = Script(min_calls=1, trials=2).run("F").at(10).acquire().acquire()
            script.steps.append(f"{' races with '.join(names)}, then acquire() runs 3 times")
            results = race(action(script, names[0], 1), action(script, names[1], 2))
            return script, results + [try_acquire(script.breaker)[0] for _ in range(3)]

        orders = [lambda a, b: [a(), b()], lambda a, b: [b(), a()][::-1]]
        for names in permutations(["acquire", "SUCCESS", "FAILURE", "IGNORED"], 2):
            allowed = [run(names, order)[1] for order in orders]
            for race in races():
                script, results = run(names, race)
                if results not in allowed:
                    script.expect(" or ".join(dict.fromkeys(map(str, allowed))), results)

    @with_threads
    def test_racing_trials_count_only_once(self):
        def create():
            return Script(min_calls=1, trials=4).run("F").at(10).acquire().acquire()

        def probe(script):
            result, permit = try_acquire(script.breaker)
            if result == "a permit":
                script.breaker.report(permit, Outcome.IGNORED)
            return f"acquire() gives {result}"

        def report(outcome, script):
            script.breaker.report(script.permits.pop(), outcome)
            return probe(script)

        calls = {f"reports {OUTCOMES[it].name}": partial(report, OUTCOMES[it]) for it in "SF"}
        check_atomic("with 2 of 4 trial permits outstanding", create, calls, probe)

    @with_threads
    def test_report_reads_the_clock_under_the_lock(self):
        def report_later():
            script.at(5).steps.append("another thread reports FAILURE for p3")
            script.breaker.report(script.permits[3], Outcome.FAILURE)

        for race in races():
            script = Script().run("FF").acquire().acquire()
            script.steps.append("one thread starts to report FAILURE for p2")
            race(action(script, "FAILURE", 2), report_later)
            script.steps.append("acquire()")
            script.expect("BreakerOpen(15)", try_acquire(script.breaker)[0])
