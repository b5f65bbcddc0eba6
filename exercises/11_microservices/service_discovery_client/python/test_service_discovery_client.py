from collections import Counter
from random import Random, getstate

from service_discovery_client import NoInstances, Resolver

from practice import TestCase, cases, fresh, mismatch, random_calls, similar_names


class Tests(TestCase):
    def test_raises_until_there_is_a_list(self):
        scenario = Scenario("")
        try:
            with scenario.resolver.pick() as address:
                pass
        except NoInstances:
            scenario.update(0, "a").uses("a")
        else:
            scenario.reject("NoInstances", repr(address))

    def test_accepts_only_newer_nonempty_lists(self):
        scenario = Scenario("ab").update(0, "c").uses("ab").update(5, "bc").uses("bc")
        scenario.update(3, "d").update(4, "d").update(5, "d").uses("bc")
        scenario.update(9, "").uses("bc").update(6, "e").uses("e")
        scenario.update(8, "e").update(7, "f").uses("e")
        scenario.update(1_000, "g").update(1_000, "h").update(999, "h").uses("g")

    def test_idle_instances_share_the_calls(self):
        Scenario("abcd").shares(a=25, b=25, c=25, d=25)

    def test_random_choices_come_from_rng(self):
        scenario, state = Scenario("abcd"), getstate()
        scenario.uses("abcd").start("a").uses("bcd")
        if getstate() != state or scenario.rng.getstate() == Random(1).getstate():
            scenario.reject("all random choices use `rng`", "some or all of them don't")

    def test_busiest_instance_is_avoided_until_its_call_ends(self):
        for kind in [None, OSError, Canceled]:
            Scenario("abc").start("b").uses("ac").end(kind).uses("abc")
        Scenario("a").start("aaa").update(1, "ab").start("bb").uses("b").start("b").uses("ab")

    def test_only_two_random_instances_are_compared(self):
        scenario = Scenario("c").start("ccc").update(1, "ac").start("aa").update(2, "acd")
        scenario.start("d").update(3, "abcd").shares(a=17, b=50, d=33)

    def test_five_consecutive_failures_eject_an_instance(self):
        Scenario("ab").run("a", 4).uses("ab").run("a", 1, ValueError).uses("b")
        Scenario("ab").run("a", 4).run("a", 1, None).run("a", 4).uses("ab").run("a", 1).uses("b")
        Scenario("ab").run("a", 4).run("b", 1).run("b", 1, None).run("a", 1).uses("b")

    def test_similar_addresses_keep_separate_state(self):
        names = sorted(similar_names("host"))
        others = [name for name in names if name != "host1"]
        Scenario(names).run("host1", 5).update(1, names).uses(others)

    def test_canceled_call_is_neither_a_success_nor_a_failure(self):
        for kind in [Canceled, KeyboardInterrupt]:
            Scenario("ab").run("a", 4).run("a", 5, kind).uses("ab").run("a", 1).uses("b")

    def test_ejections_end_and_get_longer(self):
        scenario = Scenario("ab")
        for end in [30, 90, 180, 300]:
            scenario.run("a", 4).uses("ab").run("a", 1).at(end - 0.5).uses("b")
            scenario.at(end).run("a", 1, None)
        scenario.run("b", 5).at(329).uses("a").at(330).uses("ab")
        Scenario("ab").run("a", 5).at(30).run("a", 4).uses("ab").run("a", 1).uses("b")

    def test_ejection_time_has_no_upper_limit(self):
        scenario = Scenario("a")
        for count in range(1, 13):
            scenario.run("a", 5).at(scenario.now + 30 * count)
        scenario.run("a", 5).update(1, "ab").at(scenario.now + 389).uses("b")
        scenario.at(scenario.now + 1).uses("ab")

    def test_fractions_of_a_second_count(self):
        Scenario("ab").at(0.75).run("a", 5).at(30.625).uses("b").at(30.75).uses("ab")

    def test_outcome_counts_when_the_call_ends(self):
        Scenario("ab").run("a", 4).start("a").at(7).end(OSError).at(36).uses("b").at(37).uses("ab")
        scenario = Scenario("a").start("a").run("a", 5).update(1, "ab").at(30).end(OSError)
        scenario.run("a", 4).uses("b")

    def test_outcomes_during_an_ejection_are_ignored(self):
        for kind in [OSError, None]:
            scenario = Scenario("a").start("a" * 7).run("a", 5).update(1, "ab").at(10).end(kind)
            scenario.uses("b").at(30).uses("ab").run("a", 4).uses("ab").run("a", 1).uses("b")
        Scenario("a").run("a", 5).at(10).run("a", 7).update(1, "ab").at(30).run("a", 4).uses("ab")

    def test_panic_mode_starts_when_more_than_half_are_ejected(self):
        scenario = Scenario("abcd").run("a", 5).at(10).run("b", 5).uses("cd").run("c", 5)
        scenario.uses("abcd").start("a").uses("bcd").end(Canceled).at(30).uses("ad")
        Scenario("abc").run("a", 5).uses("bc").run("b", 5).uses("abc")

    def test_address_that_stays_keeps_its_state(self):
        scenario = Scenario("ab").run("a", 4).update(1, "cba").run("a", 1).update(2, "ab").uses("b")
        scenario.at(30).update(3, "ba").run("a", 5).at(89).uses("b")

    def test_removed_address_is_forgotten(self):
        scenario = Scenario("ab").run("a", 5).update(1, "b").update(2, "ab").uses("ab")
        scenario.run("a", 5).at(30).uses("ab")
        Scenario("ab").start("a").update(1, "b").end(OSError).uses("b")
        scenario = Scenario("a").start("aaaaa").update(1, "b").update(2, "ab").uses("ab")
        scenario.end(OSError).uses("ab")
        scenario = Scenario("a").start("a").update(1, "b").update(2, "ab").run("a", 4)
        scenario.end(None).run("a", 1).uses("b")

    def test_matches_the_model_on_random_calls(self):
        names = similar_names("host")[:3]
        others = [("wait", [15, 30]), ("update", [names, names[::-1], names[1:], names[:2]])]
        for rng, size in cases(25, 24, 4):
            model = Model(names)
            run = ("run", model.candidates, [2, 5], [OSError, OSError, OSError, None])
            for method, *args in random_calls(rng, size, run, run, run, *others):
                getattr(model, method)(*args)
            model.scenario.uses(model.candidates(), picks=60)


class Canceled(BaseException):
    """Like `asyncio.CancelledError`, this is not an `Exception`."""


class Scenario:
    """Each letter is an address, so "abc" is a list of three instances."""

    def __init__(self, addresses):
        self.now, self.steps, self.held = 0, [], []
        self.rng = Random(1)
        self.resolver = Resolver(lambda: self.now, self.rng)
        self.update(0, addresses)

    def note(self, step):
        self.steps.append(step)
        return self

    def reject(self, expected, actual):
        raise AssertionError(mismatch("\n".join(self.steps), expected, actual))

    def at(self, now):
        self.now = now
        return self.note(f"at second {now}")

    def update(self, index, addresses):
        self.resolver.on_update(fresh(index), fresh(list(addresses)))
        return self.note(f"on_update({index}, {list(addresses)})")

    def exit(self, block, kind):
        if block.__exit__(kind, kind and kind(), None) and kind:
            self.reject(f"{kind.__name__} propagates from the block", "it was suppressed")

    def pick(self):
        try:
            block = self.resolver.pick()
            return block, block.__enter__()
        except (NoInstances, LookupError, ValueError) as error:
            raise AssertionError("\n".join([*self.steps, "pick() raised an exception"])) from error

    def enter(self, address):
        for _ in range(300):
            block, picked = self.pick()
            if picked == address:
                return block
            self.exit(block, Canceled)
        self.reject(f"a pick of {address}", "none in 300 picks")

    def start(self, addresses):
        self.held += [self.enter(address) for address in addresses]
        return self.note(f"calls start on {list(addresses)}")

    def end(self, kind):
        for block in self.held:
            self.exit(block, kind)
        self.held = []
        return self.note(
            f"the open calls raise {kind.__name__}" if kind else "the open calls succeed"
        )

    def run(self, address, times, kind=OSError):
        for _ in range(times):
            self.exit(self.enter(address), kind)
        return self.note(f"{times} x {kind.__name__ if kind else 'success'} on {address}")

    def uses(self, expected, picks=200):
        counts = Counter()
        for _ in range(picks):
            block, picked = self.pick()
            counts[picked] += 1
            self.exit(block, Canceled)
        if sorted(counts) != list(expected):
            self.note(f"{picks} picks, each of whose calls is canceled at once")
            self.reject(f"picks of {list(expected)}", f"picks of {sorted(counts)}")
        self.counts = counts
        return self

    def shares(self, **percent):
        actual = {a: n // 20 for a, n in sorted(self.uses(percent, 2000).counts.items())}
        if any(abs(actual[address] - share) > 6 for address, share in percent.items()):
            self.reject(f"about these percentages of the picks: {percent}", actual)


class Model:
    """Drives a scenario, and tracks which instances are candidates."""

    def __init__(self, addresses):
        self.scenario, self.index = Scenario(addresses), 0
        self.states = dict.fromkeys(addresses, (0, 0, 0))  # Failures, ejections and ejected until.

    def candidates(self):
        healthy = [name for name, state in self.states.items() if state[2] <= self.scenario.now]
        return sorted(healthy if 2 * len(healthy) >= len(self.states) else self.states)

    def wait(self, seconds):
        self.scenario.at(self.scenario.now + seconds)

    def update(self, addresses):
        self.index += 1
        self.scenario.update(self.index, addresses)
        self.states = {name: self.states.get(name, (0, 0, 0)) for name in addresses}

    def run(self, address, times, kind):
        failures, ejections, until = self.states[address]
        times = min(times, 5 - failures)
        self.scenario.run(address, times, kind)
        if until <= self.scenario.now:
            failures = failures + times if kind else 0
        if failures == 5:
            failures, ejections, until = 0, ejections + 1, self.scenario.now + 30 * (ejections + 1)
        self.states[address] = failures, ejections, until
