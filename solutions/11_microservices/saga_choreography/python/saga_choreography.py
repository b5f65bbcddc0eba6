from __future__ import annotations

from saga_messages import (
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


class Payments:
    def __init__(self) -> None:
        self.balance = 0
        self.charged: dict[int, int] = {}
        self.cancelled: set[int] = set()

    def handle(self, order: int, event: Event) -> Event | None:
        if isinstance(event, Placed) and order not in self.cancelled:
            if event.cents > LIMIT:
                return Declined()
            self.balance += event.cents
            self.charged[order] = event.cents
            return Paid(event.quantity)

        if isinstance(event, Tipped):
            self.balance += event.cents

        if isinstance(event, Cancelled):
            # `Cancelled` can overtake `Placed`, so remember it even if there is nothing to refund.
            self.cancelled.add(order)
            if order in self.charged:
                # The compensating action for the charge.
                self.balance -= self.charged.pop(order)
                return Refunded()
        return None


class Inventory:
    def __init__(self, stock: int) -> None:
        self.stock = stock
        self.reserved: dict[int, int] = {}
        self.cancelled: set[int] = set()

    def handle(self, order: int, event: Event) -> Event | None:
        if isinstance(event, Paid) and order not in self.cancelled:
            if event.quantity > self.stock:
                return OutOfStock()
            self.stock -= event.quantity
            self.reserved[order] = event.quantity
            return Reserved()

        if isinstance(event, Cancelled):
            # `Cancelled` can overtake `Paid` too, and a later reservation would never be released.
            self.cancelled.add(order)
            if order in self.reserved:
                self.stock += self.reserved.pop(order)
                return Released()
        return None


class Orders:
    def __init__(self) -> None:
        self.decided: set[int] = set()

    def handle(self, order: int, event: Event) -> Event | None:
        # The first of these events decides, so an order is never both confirmed and canceled.
        decisive = isinstance(event, (Reserved, Declined, OutOfStock, CancelRequested))
        if not decisive or order in self.decided:
            return None

        self.decided.add(order)
        return Confirmed() if isinstance(event, Reserved) else Cancelled()


class Shipping:
    def __init__(self) -> None:
        self.parcels: list[int] = []

    def handle(self, order: int, event: Event) -> Event | None:
        if not isinstance(event, Confirmed):
            return None

        self.parcels.append(order)
        return Shipped()


def consume(message_id: int, message: Message, db: Database) -> None:
    service, processed = db.load()
    # Delivery is at least once, so the message may be a duplicate.
    if message_id in processed:
        return

    event = service.handle(message.order, message.event)
    outgoing = None
    if event is not None:
        outgoing = Message(message.order, event, message.correlation, causation=message_id)

    # One commit stores the state, the ID (inbox) and the outgoing message (outbox). With separate
    # commits, a crash in between would repeat the effect or lose the message.
    db.commit(service, processed | {message_id}, outgoing)
