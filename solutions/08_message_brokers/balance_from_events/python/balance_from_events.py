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
    cents = 0
    for event in events[:version]:
        if isinstance(event, Deposited):
            cents += event.cents
        elif isinstance(event, Withdrew):
            cents -= event.cents
    return cents
