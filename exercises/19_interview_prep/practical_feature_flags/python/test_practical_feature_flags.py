from functools import partial

from practical_feature_flags import Flags

from practice import TestCase, cases, fresh, mismatch, show

METHODS = {
    1: ["create", "set_default", "set_override", "clear_override", "is_on"],
    2: ["set_rules", "add_member", "remove_member", "include"],
    3: ["version", "save"],
    4: ["decided_by", "revert"],
}
FIRST_CALLS = {
    2: ("set_rules", "search", []),
    3: ("version", "search"),
    4: ("decided_by", "search", "ana"),
}


class Checked:
    """Forwards calls to a new `Flags`, and checks the result of those that have `returns`."""

    def __init__(self, part=1):
        if part > 1:  # Until you start a part, its tests stop here.
            Checked().call(*FIRST_CALLS[part])
        self.subject, self.calls = Flags(), []

    def __getattr__(self, name):
        return partial(self.call, name)

    def call(self, name, *args, returns=..., passed=()):
        """The method gets copies of `args`, or else the very objects in `passed`."""
        if not hasattr(self.subject, name):
            part = next(n for n, names in METHODS.items() if name in names)
            raise NotImplementedError(f"step {part}: add the method `{name}`")
        self.calls.append((name, args))
        try:
            actual = getattr(self.subject, name)(*passed or fresh(args))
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
        flags = Checked()
        flags.create("search", False, returns=True)
        flags.set_override("search", "ana", True, returns=True)
        flags.is_on("search", "ana", returns=True)
        flags.is_on("search", "ben", returns=False)
        flags.clear_override("search", "ana", returns=True)
        flags.is_on("search", "ana", returns=False)

    def test_part_1_returns_the_default(self):
        flags = Checked()
        flags.create("search", True, returns=True)
        flags.create("chat", False, returns=True)
        flags.is_on("search", "ana", returns=True)
        flags.is_on("chat", "ana", returns=False)
        flags.set_default("search", False, returns=True)
        flags.set_default("search", False, returns=True)
        flags.is_on("search", "ana", returns=False)

    def test_part_1_unknown_flag_is_off_and_cannot_be_changed(self):
        flags = Checked()
        flags.set_default("search", True, returns=False)
        flags.set_override("search", "ana", True, returns=False)
        flags.clear_override("search", "ana", returns=False)
        flags.is_on("search", "ana", returns=False)
        flags.create("search", False, returns=True)
        flags.is_on("search", "ana", returns=False)

    def test_part_1_creates_a_flag_only_once(self):
        flags = Checked()
        flags.create("search", False)
        flags.set_override("search", "ana", True)
        flags.create("search", True, returns=False)
        flags.is_on("search", "ana", returns=True)
        flags.is_on("search", "ben", returns=False)

    def test_part_1_override_applies_to_one_user_and_flag(self):
        flags = Checked()
        flags.create("search", True)
        flags.create("chat", True)
        flags.set_override("search", "default", False, returns=True)
        flags.is_on("search", "default", returns=False)
        flags.is_on("search", "ben", returns=True)
        flags.is_on("chat", "default", returns=True)
        flags.set_override("search", "default", True)
        flags.is_on("search", "default", returns=True)

    def test_part_1_any_string_is_a_name(self):
        flags = Checked()
        flags.create("", False)
        flags.set_override("", "", True)
        flags.set_override("", "Zoë", True)
        flags.is_on("", "", returns=True)
        flags.is_on("", "Zoë", returns=True)
        flags.is_on("", "zoë", returns=False)
        flags.is_on("", "rules", returns=False)

    def test_part_1_flag_name_can_start_with_another(self):
        for separator in ("", ":", "/"):
            flags = Checked()
            flags.create("chat", False)
            flags.create(f"chat{separator}eu", False)
            flags.set_override("chat", f"eu{separator}gene", True)
            flags.is_on(f"chat{separator}eu", "gene", returns=False)

    def test_part_1_override_outlasts_a_new_default(self):
        flags = Checked()
        flags.create("search", False)
        flags.set_override("search", "ana", False)
        flags.set_default("search", True)
        flags.is_on("search", "ana", returns=False)
        flags.clear_override("search", "ana", returns=True)
        flags.is_on("search", "ana", returns=True)
        flags.clear_override("search", "ana", returns=True)

    def test_part_1_matches_the_model_on_random_calls(self):
        compare_with_model(part=1)

    def test_part_2_example(self):
        flags = Checked(part=2)
        flags.create("search", False)
        flags.set_rules("search", [("banks", False), ("beta", True)], returns=True)
        flags.include("beta", "staff", returns=True)
        flags.add_member("staff", "ana")
        flags.is_on("search", "ana", returns=True)
        flags.add_member("banks", "ana")
        flags.is_on("search", "ana", returns=False)
        flags.include("staff", "beta", returns=False)

    def test_part_2_first_matching_rule_wins(self):
        flags = Checked(part=2)
        flags.create("search", False)
        flags.add_member("staff", "ana")
        flags.add_member("beta", "ana")
        flags.set_rules(
            "search",
            [("banks", False), ("staff", True), ("beta", False), ("staff", False)],
            returns=True,
        )
        flags.is_on("search", "ana", returns=True)
        flags.is_on("search", "ben", returns=False)

    def test_part_2_override_comes_before_rules(self):
        flags = Checked(part=2)
        flags.create("search", True)
        flags.add_member("beta", "ana")
        flags.set_override("search", "ana", True)
        flags.set_rules("search", [("beta", False)])
        flags.is_on("search", "ana", returns=True)
        flags.clear_override("search", "ana")
        flags.is_on("search", "ana", returns=False)

    def test_part_2_new_rules_replace_the_old_ones(self):
        flags = Checked(part=2)
        flags.set_rules("search", [("beta", True)], returns=False)
        flags.create("search", False)
        flags.add_member("beta", "ana")
        flags.is_on("search", "ana", returns=False)
        flags.set_rules("search", [("beta", True)])
        flags.set_rules("search", [], returns=True)
        flags.is_on("search", "ana", returns=False)

    def test_part_2_uses_the_current_members(self):
        flags = Checked(part=2)
        flags.create("search", False)
        flags.set_rules("search", [("beta", True)])
        flags.remove_member("beta", "ana")
        flags.add_member("beta", "ana")
        flags.add_member("beta", "ana")
        flags.is_on("search", "ana", returns=True)
        flags.is_on("search", "beta", returns=False)
        flags.remove_member("beta", "ana")
        flags.is_on("search", "ana", returns=False)

    def test_part_2_segment_name_can_start_with_another(self):
        for separator in ("", ":", "/"):
            flags = Checked(part=2)
            flags.create("search", False)
            flags.set_rules("search", [(f"beta{separator}eu", True)])
            flags.add_member("beta", f"eu{separator}gene")
            flags.is_on("search", "gene", returns=False)

    def test_part_2_includes_through_several_levels(self):
        flags = Checked(part=2)
        flags.create("search", False)
        flags.set_rules("search", [("b", True)])
        flags.include("a", "b", returns=True)
        flags.include("b", "c", returns=True)
        flags.include("c", "d", returns=True)
        flags.add_member("d", "ana")
        flags.add_member("a", "ben")
        flags.is_on("search", "ben", returns=False)
        flags.remove_member("b", "ana")
        flags.is_on("search", "ana", returns=True)
        flags.remove_member("d", "ana")
        flags.is_on("search", "ana", returns=False)

    def test_part_2_rejects_only_cycles(self):
        flags = Checked(part=2)
        flags.include("a", "a", returns=False)
        flags.include("a", "b")
        flags.include("b", "c")
        flags.include("c", "a", returns=False)
        flags.include("a", "c", returns=True)
        flags.include("a", "b", returns=True)
        flags.create("search", False)
        flags.set_rules("search", [("c", True)])
        flags.add_member("a", "ana")
        flags.is_on("search", "ana", returns=False)

    def test_part_2_matches_the_model_on_random_calls(self):
        compare_with_model(part=2)

    def test_part_3_example(self):
        flags = Checked(part=3)
        flags.create("search", False)
        flags.save("search", 1, False, [("ana", True)], [], returns=True)
        flags.save("search", 1, False, [("ben", True)], [], returns=True)
        flags.is_on("search", "ana", returns=True)
        flags.save("search", 1, True, [("ana", False)], [], returns=False)
        flags.version("search", returns=3)

    def test_part_3_every_change_is_a_version(self):
        flags = Checked(part=3)
        flags.version("search", returns=None)
        flags.create("search", False)
        flags.create("chat", False)
        flags.version("search", returns=1)
        flags.set_default("search", True)
        flags.set_override("search", "ana", True)
        flags.clear_override("search", "ana")
        flags.set_rules("search", [("beta", True)])
        flags.version("search", returns=5)
        flags.version("chat", returns=1)

    def test_part_3_passing_the_same_list_with_another_rule_is_a_change(self):
        flags, rules = Checked(part=3), []
        flags.create("search", False)
        for version, segment in enumerate(["beta", "staff"], 2):
            rules.append((segment, True))
            flags.set_rules("search", rules[:], passed=("search", rules))
            flags.version("search", returns=version)

    def test_part_3_call_that_changes_nothing_is_not_a_version(self):
        flags = Checked(part=3)
        flags.create("search", False)
        flags.set_override("search", "ana", True)
        flags.set_override("search", "ben", False)
        flags.set_override("search", "ana", True)
        flags.set_default("search", False)
        flags.clear_override("search", "eve")
        flags.set_rules("search", [])
        flags.add_member("beta", "ana")
        flags.save("search", 3, False, [("ben", False), ("ana", True)], [], returns=True)
        flags.version("search", returns=3)

    def test_part_3_saves_the_whole_form_as_one_version(self):
        flags = Checked(part=3)
        flags.create("search", False)
        flags.add_member("beta", "eve")
        flags.set_override("search", "ana", False)
        flags.save("search", 2, True, [("ben", False)], [("beta", False)], returns=True)
        flags.version("search", returns=3)
        flags.is_on("search", "ana", returns=True)
        flags.is_on("search", "ben", returns=False)
        flags.is_on("search", "eve", returns=False)

    def test_part_3_rejects_an_unknown_flag_or_version(self):
        flags = Checked(part=3)
        flags.save("search", 1, True, [], [], returns=False)
        flags.create("search", False)
        flags.save("search", 0, True, [], [], returns=False)
        flags.save("search", 0, False, [], [], returns=False)
        flags.save("search", 2, True, [], [], returns=False)
        flags.version("search", returns=1)

    def test_part_3_keeps_changes_that_the_form_did_not_edit(self):
        flags = Checked(part=3)
        flags.create("search", False)
        flags.add_member("beta", "eve")
        flags.set_override("search", "ana", False)
        flags.clear_override("search", "ana")
        flags.set_default("search", True)
        flags.set_rules("search", [("beta", False)])
        flags.save("search", 2, False, [("ana", False), ("ben", False)], [], returns=True)
        flags.is_on("search", "ana", returns=True)
        flags.is_on("search", "ben", returns=False)
        flags.is_on("search", "eve", returns=False)

    def test_part_3_conflict_changes_nothing(self):
        flags = Checked(part=3)
        flags.create("search", False)
        flags.set_override("search", "ben", False)
        flags.save(
            "search", 1, True, [("ana", True), ("ben", True), ("eve", True)], [], returns=False
        )
        flags.version("search", returns=2)
        flags.is_on("search", "ana", returns=False)
        flags.is_on("search", "eve", returns=False)

    def test_part_3_removing_an_override_can_conflict(self):
        flags = Checked(part=3)
        flags.create("search", False)
        flags.set_override("search", "ana", True)
        flags.set_override("search", "ana", False)
        flags.save("search", 2, False, [], [], returns=False)
        flags.clear_override("search", "ana")
        flags.save("search", 2, False, [("ana", False)], [], returns=False)

    def test_part_3_list_of_rules_is_one_setting(self):
        flags = Checked(part=3)
        flags.create("search", False)
        flags.set_rules("search", [("a", True), ("b", False)])
        flags.set_rules("search", [("b", False), ("a", True)])
        flags.save("search", 2, False, [], [("a", True), ("b", False), ("c", True)], returns=False)
        flags.save("search", 1, False, [], [("b", False), ("a", True)], returns=True)
        flags.version("search", returns=3)

    def test_part_3_only_the_current_value_can_conflict(self):
        flags = Checked(part=3)
        flags.create("search", False)
        flags.set_override("search", "ana", False)
        flags.clear_override("search", "ana")
        flags.set_default("search", True)
        flags.save("search", 1, True, [("ana", True)], [], returns=True)
        flags.version("search", returns=5)
        flags.save("search", 1, True, [("ana", True)], [], returns=True)
        flags.version("search", returns=5)

    def test_part_3_user_can_have_the_name_of_a_setting(self):
        flags = Checked(part=3)
        flags.create("search", False)
        flags.save("search", 1, False, [("default", True), ("rules", True)], [], returns=True)
        flags.is_on("search", "default", returns=True)
        flags.is_on("search", "rules", returns=True)
        flags.is_on("search", "ana", returns=False)
        flags.set_default("search", True)
        flags.version("search", returns=3)

    def test_part_3_matches_the_model_on_random_calls(self):
        compare_with_model(part=3)

    def test_part_4_example(self):
        flags = Checked(part=4)
        flags.create("search", False)
        flags.save("search", 1, True, [("ana", False)], [])
        flags.set_override("search", "ana", True)
        flags.decided_by("search", "ben", returns=2)
        flags.revert("search", 2, returns=1)
        flags.is_on("search", "ben", returns=False)
        flags.is_on("search", "ana", returns=True)
        flags.version("search", returns=4)

    def test_part_4_finds_the_deciding_setting(self):
        flags = Checked(part=4)
        flags.decided_by("search", "ana", returns=None)
        flags.create("search", False)
        flags.set_override("search", "ana", False)
        flags.set_rules("search", [("beta", False)])
        flags.add_member("beta", "ana")
        flags.add_member("beta", "ben")
        flags.decided_by("search", "ana", returns=2)
        flags.decided_by("search", "ben", returns=3)
        flags.decided_by("search", "eve", returns=1)
        flags.clear_override("search", "ana")
        flags.decided_by("search", "ana", returns=3)

    def test_part_4_finds_the_latest_real_change(self):
        flags = Checked(part=4)
        flags.create("search", False)
        flags.set_default("search", True)
        flags.set_default("search", False)
        flags.set_default("search", False)
        flags.save("search", 3, False, [("ben", True)], [])
        flags.save("search", 1, False, [("ben", True), ("eve", True)], [])
        flags.decided_by("search", "ana", returns=3)
        flags.decided_by("search", "ben", returns=4)

    def test_part_4_reverts_every_setting_of_a_version(self):
        flags = Checked(part=4)
        flags.create("search", True)
        flags.add_member("beta", "eve")
        flags.save("search", 1, True, [("ana", False)], [])
        flags.save("search", 2, False, [("ben", False)], [("beta", False)])
        flags.revert("search", 3, returns=4)
        flags.version("search", returns=4)
        flags.is_on("search", "ana", returns=False)
        flags.is_on("search", "ben", returns=True)
        flags.is_on("search", "eve", returns=True)

    def test_part_4_reverts_a_large_version_number(self):
        flags = Checked(part=4)
        flags.create("search", False)
        for version in range(2, 258):
            flags.set_default("search", version % 2 == 0)
        flags.revert("search", 257, returns=1)

    def test_part_4_keeps_later_changes(self):
        flags = Checked(part=4)
        flags.create("search", False)
        flags.set_override("search", "ana", True)
        flags.set_override("search", "ben", True)
        flags.revert("search", 2, returns=1)
        flags.is_on("search", "ben", returns=True)
        flags.set_default("search", True)
        flags.is_on("search", "ana", returns=True)

    def test_part_4_skips_a_setting_that_was_changed_back(self):
        flags = Checked(part=4)
        flags.create("search", False)
        flags.save("search", 1, False, [("ana", True), ("ben", True)], [])
        flags.clear_override("search", "ana")
        flags.set_override("search", "ana", True)
        flags.set_override("search", "ben", True)
        flags.revert("search", 2, returns=1)
        flags.is_on("search", "ana", returns=True)
        flags.is_on("search", "ben", returns=False)

    def test_part_4_reverts_only_what_a_merge_changed(self):
        flags = Checked(part=4)
        flags.create("search", False)
        flags.set_override("search", "ana", True)
        flags.set_override("search", "eve", True)
        flags.save("search", 1, False, [("ana", True), ("ben", True)], [])
        flags.revert("search", 4, returns=1)
        flags.is_on("search", "ana", returns=True)
        flags.is_on("search", "eve", returns=True)

    def test_part_4_revert_is_an_ordinary_change(self):
        flags = Checked(part=4)
        flags.create("search", False)
        flags.set_default("search", True)
        flags.revert("search", 2, returns=1)
        flags.decided_by("search", "ana", returns=3)
        flags.revert("search", 2, returns=0)
        flags.version("search", returns=3)
        flags.revert("search", 3, returns=1)
        flags.is_on("search", "ana", returns=True)
        flags.save("search", 3, False, [("ben", False)], [], returns=True)
        flags.is_on("search", "ana", returns=True)

    def test_part_4_ignores_versions_that_cannot_be_reverted(self):
        flags = Checked(part=4)
        flags.revert("search", 2, returns=0)
        flags.create("search", True)
        flags.set_override("search", "ana", False)
        flags.revert("search", 0, returns=0)
        flags.revert("search", 1, returns=0)
        flags.revert("search", 3, returns=0)
        flags.version("search", returns=2)

    def test_part_4_rule_can_decide_through_an_included_segment(self):
        flags = Checked(part=4)
        flags.create("search", False)
        flags.set_rules("search", [("beta", True)])
        flags.include("beta", "staff")
        flags.add_member("staff", "ana")
        flags.decided_by("search", "ana", returns=2)
        flags.remove_member("staff", "ana")
        flags.decided_by("search", "ana", returns=1)

    def test_part_4_matches_the_model_on_random_calls(self):
        compare_with_model(part=4)


def compare_with_model(part):
    for rng, size in cases(150, 50):
        flags, model, calls = Checked(part), Model(), [("create", "search", False)]
        for _ in range(size):
            flag, user = rng.choice(["search"] * 4 + ["chat"]), rng.choice(["ana", "ben"])
            segment, other = rng.choice("abc"), rng.choice("abc")
            on, version = rng.random() < 0.5, rng.randint(1, 6)
            rules = [(segment, on), (other, not on)][: rng.randint(0, 2)]
            overrides = [(user, rng.random() < 0.5), ("eve", on)][: rng.randint(0, 2)]
            choices = [
                ("create", flag, on),
                ("set_default", flag, on),
                ("set_override", flag, user, on),
                ("clear_override", flag, user),
                ("is_on", flag, user),
                ("is_on", flag, user),
                ("is_on", flag, user),
                ("set_rules", flag, rules),
                ("add_member", segment, user),
                ("add_member", segment, user),
                ("remove_member", segment, user),
                ("include", segment, other),
                ("version", flag),
                ("save", flag, version, on, overrides, rules),
                ("save", flag, version, on, overrides, rules),
                ("decided_by", flag, user),
                ("revert", flag, version),
                ("revert", flag, version),
            ]
            calls.append(rng.choice(choices[: [7, 12, 15, 18][part - 1]]))
        for name, *args in calls:
            flags.call(name, *args, returns=getattr(model, name)(*args))


# The model solves all four parts, so don't read it until you have finished.
class Model:
    """Keeps a snapshot of each version. The keys are "default", "rules" and the users' names."""

    KEYS = ["default", "rules", "ana", "ben", "eve"]

    def __init__(self):
        self.flags, self.members = {}, set()
        self.includes = {(segment, segment) for segment in "abc"}

    def create(self, flag, default):
        is_new = flag not in self.flags
        self.flags.setdefault(flag, [{**dict.fromkeys(self.KEYS), "default": default, "rules": []}])
        return is_new

    def update(self, flag, changes):
        versions = self.flags.get(flag)
        if versions and {**versions[-1], **changes} != versions[-1]:
            versions.append({**versions[-1], **changes})
        return flag in self.flags

    def set_default(self, flag, on):
        return self.update(flag, {"default": on})

    def set_override(self, flag, user, on):
        return self.update(flag, {user: on})

    def clear_override(self, flag, user):
        return self.update(flag, {user: None})

    def set_rules(self, flag, rules):
        return self.update(flag, {"rules": rules})

    def add_member(self, segment, user):
        self.members.add((segment, user))

    def remove_member(self, segment, user):
        self.members.discard((segment, user))

    def include(self, segment, other):
        if (other, segment) in self.includes:
            return False
        above = [a for a, b in self.includes if b == segment]
        self.includes |= {(a, c) for a in above for b, c in self.includes if b == other}
        return True

    def decide(self, flag, user):
        now = self.flags[flag][-1]
        segments = [a for a, b in self.includes if (b, user) in self.members]
        matches = [("rules", on) for segment, on in now["rules"] if segment in segments]
        choices = [(user, now[user]), *matches, ("default", now["default"])]
        return next(choice for choice in choices if choice[1] is not None)

    def is_on(self, flag, user):
        return flag in self.flags and self.decide(flag, user)[1]

    def version(self, flag):
        return len(self.flags.get(flag, [])) or None

    def save(self, flag, base, default, overrides, rules):
        if base > (self.version(flag) or 0):
            return False
        old, now = self.flags[flag][base - 1], self.flags[flag][-1]
        form = {**dict.fromkeys(self.KEYS), **dict(overrides), "default": default, "rules": rules}
        edits = {key: form[key] for key in form if form[key] != old[key]}
        return all(now[key] in (old[key], form[key]) for key in edits) and self.update(flag, edits)

    def last_change(self, flag, key):
        values = [snapshot[key] for snapshot in self.flags[flag]]
        return max([1] + [i + 1 for i in range(1, len(values)) if values[i] != values[i - 1]])

    def decided_by(self, flag, user):
        return self.version(flag) and self.last_change(flag, self.decide(flag, user)[0])

    def revert(self, flag, version):
        if flag not in self.flags or version == 1:
            return 0
        keys = [key for key in self.KEYS if self.last_change(flag, key) == version]
        self.update(flag, {key: self.flags[flag][version - 2][key] for key in keys})
        return len(keys)
