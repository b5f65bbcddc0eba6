"""Handle duplicate and out-of-order payment events

The payment service receives an event whenever an order is placed or canceled. Each event may be
delivered more than once, and a cancellation may arrive before the order it cancels. Implement the
two event handlers. Amounts are in cents and can be 0.

1. The first `on_placed` for an order returns the amount to charge.
2. An order that has already been canceled is never charged.
3. The first `on_canceled` for a charged order returns the amount that was charged, as a refund.
4. A call that neither charges nor refunds returns `None`.

Example: `on_placed(7, 30)` returns 30, and then `on_canceled(7)` returns 30. Order 8 is canceled
and then placed, and both calls return `None`.

Before you start: when an unknown order is canceled, there is nothing to undo. Does that mean there
is nothing to do?

How it's tested: examples and random event sequences are compared with a model.
"""

from __future__ import annotations


class Payments:
    def __init__(self) -> None:
        raise NotImplementedError("step 1: decide what to store for each order")

    def on_placed(self, order: int, cents: int) -> int | None:
        raise NotImplementedError("step 2: return the amount to charge, if any")

    def on_canceled(self, order: int) -> int | None:
        raise NotImplementedError("step 3: return the amount to refund, if any")
