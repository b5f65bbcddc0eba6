from __future__ import annotations

from collections import defaultdict
from typing import Any

# A setting is a kind and a user. Its value is a bool, a list of rules, or None if it is absent.
Setting = tuple[str, str]
Values = dict[Setting, Any]

DEFAULT: Setting = ("default", "")
RULES: Setting = ("rules", "")


def override(user: str) -> Setting:
    return ("override", user)


class Flag:
    def __init__(self, default: bool) -> None:
        # What each version changed. Version 1 is at index 0.
        self.log: list[Values] = [{DEFAULT: default, RULES: []}]

    def at(self, version: int) -> Values:
        """Replays the log to get the settings as they were at a version."""
        values: Values = {}
        for changes in self.log[:version]:
            values.update(changes)
        return values

    def current(self) -> Values:
        return self.at(len(self.log))

    def last_change(self, setting: Setting) -> int:
        return max(version for version, changes in enumerate(self.log, 1) if setting in changes)

    def commit(self, values: Values) -> None:
        """Adds a version with the values that are new, if there are any."""
        current = self.current()
        changes = {key: value for key, value in values.items() if value != current.get(key)}
        if changes:
            self.log.append(changes)


class Flags:
    def __init__(self) -> None:
        self.flags: dict[str, Flag] = {}
        self.members: defaultdict[str, set[str]] = defaultdict(set)
        self.includes: defaultdict[str, set[str]] = defaultdict(set)

    def create(self, flag: str, default: bool) -> bool:
        if flag in self.flags:
            return False
        self.flags[flag] = Flag(default)
        return True

    def set_default(self, flag: str, on: bool) -> bool:
        return self._set(flag, DEFAULT, on)

    def set_override(self, flag: str, user: str, on: bool) -> bool:
        return self._set(flag, override(user), on)

    def clear_override(self, flag: str, user: str) -> bool:
        return self._set(flag, override(user), None)

    def is_on(self, flag: str, user: str) -> bool:
        if flag not in self.flags:
            return False
        _, on = self._decide(self.flags[flag], user)
        return on

    def set_rules(self, flag: str, rules: list[tuple[str, bool]]) -> bool:
        return self._set(flag, RULES, list(rules))

    def add_member(self, segment: str, user: str) -> None:
        self.members[segment].add(user)

    def remove_member(self, segment: str, user: str) -> None:
        self.members[segment].discard(user)

    def include(self, segment: str, other: str) -> bool:
        # Reject an edge that would create a cycle.
        if segment in self._reachable(other):
            return False
        self.includes[segment].add(other)
        return True

    def version(self, flag: str) -> int | None:
        return len(self.flags[flag].log) if flag in self.flags else None

    def save(
        self,
        flag: str,
        base: int,
        default: bool,
        overrides: list[tuple[str, bool]],
        rules: list[tuple[str, bool]],
    ) -> bool:
        found = self.flags.get(flag)
        if found is None or not 1 <= base <= len(found.log):
            return False

        form: Values = {DEFAULT: default, RULES: list(rules)}
        form.update((override(user), on) for user, on in overrides)

        # A three-way merge: only the differences between the form and its base are edits, so other
        # people's changes to the remaining settings survive.
        old = found.at(base)
        current = found.current()
        edits: Values = {}
        for key in old | form:
            original = old.get(key)
            ours = form.get(key)
            if ours == original:
                continue

            # An edit conflicts if someone else has changed the same setting to a different value.
            theirs = current.get(key)
            if theirs != original and theirs != ours:
                return False
            edits[key] = ours

        found.commit(edits)
        return True

    def decided_by(self, flag: str, user: str) -> int | None:
        found = self.flags.get(flag)
        if found is None:
            return None

        setting, _ = self._decide(found, user)
        return found.last_change(setting)

    def revert(self, flag: str, version: int) -> int:
        found = self.flags.get(flag)
        # Version 1 created the flag, so version 2 is the first with an earlier state to restore.
        if found is None or not 2 <= version <= len(found.log):
            return 0

        before = found.at(version - 1)  # All the settings as of the previous version.
        changes = found.log[version - 1]  # This version's own entry, because the log is 0-indexed.

        # A revert is a new version, and it skips the settings that have changed again since.
        settings = [key for key in changes if found.last_change(key) == version]
        found.commit({key: before.get(key) for key in settings})
        return len(settings)

    def _set(self, flag: str, setting: Setting, value: object) -> bool:
        if flag not in self.flags:
            return False
        self.flags[flag].commit({setting: value})
        return True

    def _decide(self, flag: Flag, user: str) -> tuple[Setting, bool]:
        """Returns the setting that decides the result for a user, and that result."""
        values = flag.current()
        if values.get(override(user)) is not None:
            return override(user), values[override(user)]

        for segment, on in values[RULES]:
            if any(user in self.members[each] for each in self._reachable(segment)):
                return RULES, on
        return DEFAULT, values[DEFAULT]

    def _reachable(self, segment: str) -> set[str]:
        """Returns a segment and all the segments that it includes, directly or indirectly."""
        seen = {segment}
        stack = [segment]
        while stack:
            new = self.includes[stack.pop()] - seen
            seen |= new
            stack.extend(new)
        return seen
