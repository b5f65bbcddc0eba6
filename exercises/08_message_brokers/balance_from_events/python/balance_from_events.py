"""Replay events to compute a balance

A customer asks what her balance was before last week's withdrawal. The bank doesn't store balances
at all. It stores her account's events, which are enough to reconstruct the balance at any point in
time. An account starts with 0 cents.

1. `Deposited` adds to the balance.
2. `Withdrew` subtracts from it, even if that makes it negative, which the bank used to allow.
3. `Opened` has no effect.
4. `balance` applies the first `version` events, or all of them if there are fewer.

Example: given `Opened()`, `Deposited(50)` and `Withdrew(20)`, the balances at versions 0 to 3 are
0, 0, 50 and 30.

Before you start: the money has already left the bank. What would it mean to reject that event now?

How it's tested: the tests check examples, then random streams at every version.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Opened:
    pass


@dataclass(frozen=True)
class Deposited:
    cents: int


@dataclass(frozen=True)
class Withdrew:
    cents: int


def balance(events: list[Opened | Deposited | Withdrew], version: int) -> int:
    raise NotImplementedError("step 1: apply the events up to this version")
