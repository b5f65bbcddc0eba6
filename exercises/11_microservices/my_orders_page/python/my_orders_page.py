"""CQRS: build a read model from events

The "My orders" page shows data owned by three services. Implement `OrdersPage`, which builds it
from their events. The events can arrive in any order and any number of times, and the page can be
read at any point.

1. `orders` returns one line for each order that has appeared in any event.
2. The lines are sorted by order number.
3. A line shows the furthest status that the order is known to have reached.
4. A line's price is `None` until the `PLACED` event has been received, and the order's price from
   then on. An order can be free.

Example: `Event(8, Status.PAID)` arrives first, so the page is `[Line(8, Status.PAID, None)]`. Then
`Event(8, Status.PLACED, 20)` arrives, and the page is `[Line(8, Status.PAID, 20)]`.

Before you start: how can you combine two statuses so that the result is the same in either order?

How it's tested: the tests cover examples of each rule and every sequence of four events for two
orders. They read the page after each event.
"""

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
        raise NotImplementedError("step 1: choose how to store the lines")

    def apply(self, event: Event) -> None:
        raise NotImplementedError("step 2: combine the event with what is already known")

    def orders(self) -> list[Line]:
        raise NotImplementedError("step 3: return the lines in order")
