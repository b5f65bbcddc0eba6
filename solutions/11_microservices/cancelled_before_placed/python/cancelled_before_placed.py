from __future__ import annotations


class Payments:
    def __init__(self) -> None:
        self.seen: set[int] = set()
        self.refundable: dict[int, int] = {}

    def on_placed(self, order: int, cents: int) -> int | None:
        if order in self.seen:
            return None
        self.seen.add(order)
        self.refundable[order] = cents
        return cents

    def on_canceled(self, order: int) -> int | None:
        self.seen.add(order)  # A tombstone, in case the order arrives later.
        return self.refundable.pop(order, None)
