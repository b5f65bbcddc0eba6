from __future__ import annotations

from dataclasses import dataclass
from enum import IntEnum


class Status(IntEnum):
    """A later status compares as greater."""

    PLACED = 1
    PAID = 2
    SENT = 3

    def __repr__(self) -> str:
        return self.name


@dataclass(frozen=True)
class Event:
    order: int
    status: Status
    cents: int | None = None  # Only a PLACED event has the price.


@dataclass(frozen=True)
class Line:
    order: int
    status: Status
    cents: int | None


class OrdersPage:
    def __init__(self) -> None:
        self.lines: dict[int, Line] = {}

    def apply(self, event: Event) -> None:
        line = self.lines.get(event.order, Line(event.order, event.status, None))
        cents = line.cents if event.cents is None else event.cents
        self.lines[event.order] = Line(event.order, max(line.status, event.status), cents)

    def orders(self) -> list[Line]:
        return [self.lines[order] for order in sorted(self.lines)]
