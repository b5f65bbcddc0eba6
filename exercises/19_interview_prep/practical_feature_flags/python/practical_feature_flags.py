"""Practical round: feature flags

Your team wants to deploy unfinished features and turn them on for a few users at a time. Write the
feature flag service that tells the application whether a feature is on for a user.

There are four parts. When one passes, watch mode and `backlings show` reveal the next.
Earlier rules still apply unless a part says otherwise, and each example starts from scratch.

Part 1: Defaults and overrides

1. `create` adds a flag with a default value and returns `True`. If the flag already exists, it
   changes nothing and returns `False`.
2. `set_default` replaces a flag's default. `set_override` turns a flag on or off for one user,
   replacing any earlier override, and `clear_override` removes that override if there is one.
3. Those three methods return `True` if the flag exists, even if there was nothing to change.
   Otherwise, they change nothing and return `False`.
4. `is_on` returns the user's override if there is one, and otherwise the flag's default. An unknown
   flag is off.

Any string can be a name, and users don't have to be registered.

Example:

    create("search", False)              -> True
    set_override("search", "ana", True)  -> True
    is_on("search", "ana")               -> True
    is_on("search", "ben")               -> False
    clear_override("search", "ana")      -> True
    is_on("search", "ana")               -> False

How it's tested: the tests call only the public methods, with the examples, edge cases and random
sequences of calls. The tests of every finished part keep running. The inputs are small, and speed
isn't tested.
"""

from __future__ import annotations


class Flags:
    def __init__(self) -> None:
        raise NotImplementedError("step 1: store each flag's default and overrides")

    def create(self, flag: str, default: bool) -> bool:
        raise NotImplementedError

    def set_default(self, flag: str, on: bool) -> bool:
        raise NotImplementedError

    def set_override(self, flag: str, user: str, on: bool) -> bool:
        raise NotImplementedError

    def clear_override(self, flag: str, user: str) -> bool:
        raise NotImplementedError

    def is_on(self, flag: str, user: str) -> bool:
        raise NotImplementedError
