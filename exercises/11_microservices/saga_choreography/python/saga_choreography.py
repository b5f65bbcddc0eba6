"""Saga pattern: choreography with events

Four services process an order without ever calling each other. Each service receives every message
at least once and in any order, and it may respond by publishing one event for the same order. An
order is placed only once. `handle` returns the event to publish, or `None`. The event classes and
the database interface are in saga_messages.py.

1. `Payments` handles `Placed` and `Tipped`, `Inventory` handles `Paid`, and `Shipping` handles
   `Confirmed`.
2. `Orders` makes one decision per order, even if it hasn't received `Placed` yet.
3. On `Cancelled`, `Payments` and `Inventory` return what they took for that order, if anything.
4. Whether or not they took anything, they ignore `Placed` and `Paid` for that order from then on,
   including duplicates.
5. A service ignores all events that its docstring doesn't list.
6. `consume` passes each message ID to the service only once, and never forgets an ID.
7. The new state, the ID and the outgoing message are stored in one commit.
8. An outgoing message keeps the `order` and the `correlation` of the incoming message.
9. Its `causation` is the incoming message's ID.

Prices and quantities are at least 1. Any ID can be 0.

The docstrings in the code specify the rest.

Example with no stock: `Placed`, `Paid`, `OutOfStock`, `Cancelled`, `Refunded`.

How it's tested: the tests check each service in isolation, inject crashes before and after a
commit, and run random schedules with duplicates, crashes and cancellations. Once the bus is idle,
the money, stock and parcels must be consistent with the orders. The database stores a service with
`copy.deepcopy`, so keep all of its state in instance attributes.
"""

from __future__ import annotations

from saga_messages import (  # noqa: F401
    Cancelled,
    CancelRequested,
    Confirmed,
    Database,
    Declined,
    Event,
    Message,
    OutOfStock,
    Paid,
    Placed,
    Refunded,
    Released,
    Reserved,
    Shipped,
    Tipped,
)

LIMIT = 10_000  # The maximum price of one order, in cents.


# Add the attributes that you need to each service.
class Payments:
    def __init__(self) -> None:
        self.balance = 0

    def handle(self, order: int, event: Event) -> Event | None:
        """Charges and refunds the customer.

        - `Placed`: if the price is above `LIMIT`, publishes `Declined`. Otherwise, adds the cents
          to `balance` and publishes `Paid` with the order's quantity.
        - `Tipped`: adds to `balance`, no matter what happens to the order. Tips are never refunded.
        - `Cancelled`: publishes `Refunded` if there was a payment to return.
        """
        raise NotImplementedError("step 1: charge, take tips and refund")


class Inventory:
    def __init__(self, stock: int) -> None:
        self.stock = stock

    def handle(self, order: int, event: Event) -> Event | None:
        """Reserves and releases stock.

        - `Paid`: if there is enough stock, subtracts the quantity from `stock` and publishes
          `Reserved`. Otherwise, publishes `OutOfStock`.
        - `Cancelled`: publishes `Released` if there was stock to return.
        """
        raise NotImplementedError("step 2: reserve and release")


class Orders:
    def handle(self, order: int, event: Event) -> Event | None:
        """Decides according to whichever of these events arrives first.

        - `Reserved`: publishes `Confirmed`.
        - `Declined`, `OutOfStock` or `CancelRequested`: publishes `Cancelled`.
        """
        raise NotImplementedError("step 3: confirm or cancel, once")


class Shipping:
    def __init__(self) -> None:
        self.parcels: list[int] = []

    def handle(self, order: int, event: Event) -> Event | None:
        """On `Confirmed`, appends the order to `parcels` and publishes `Shipped`."""
        raise NotImplementedError("step 4: ship confirmed orders")


def consume(message_id: int, message: Message, db: Database) -> None:
    """If the database raises `Crash`, lets it propagate so that the bus redelivers the message."""
    raise NotImplementedError("step 5: handle a new message in one transaction")
