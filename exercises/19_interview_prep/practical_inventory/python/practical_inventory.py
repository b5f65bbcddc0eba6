"""Practical round: inventory reservations

An online store sold its last mug to two customers. Write the service that prevents this by
reserving stock for each order. A product is identified by its SKU (stock keeping unit).

There are four parts. When one passes, watch mode and `backlings show` reveal the next.
Earlier rules still apply unless a part says otherwise, and each example starts from scratch.

Part 1: Reservations

1. `add_stock` adds units of a SKU. `available` returns the number of units that are in stock and
   not reserved, which is 0 for an unknown SKU.
2. `reserve` takes an order ID and one or more (SKU, quantity) pairs. If a SKU appears more than
   once, its quantities add up. It reserves all of the items and returns `True`, or, if too few
   units of any SKU are available, changes nothing and returns `False`.
3. A successful `reserve` opens the order, which stays open until it is canceled or shipped. While
   it is open, `reserve` with the same ID changes nothing and returns `False`. Afterward, the ID can
   be used again.
4. `cancel` makes an order's units available again, and `ship` removes them from the stock. Both
   return `True`, or change nothing and return `False` if the order isn't open.

Every quantity is at least 1. Names and IDs consist of lowercase ASCII letters.

Example:

    add_stock("mug", 5)
    add_stock("pen", 1)
    reserve("a", [("mug", 2), ("pen", 1)])  -> True
    reserve("b", [("mug", 1), ("pen", 1)])  -> False
    available("mug")                        -> 3
    cancel("a")                             -> True
    available("mug")                        -> 5

How it's tested: the tests call only the public methods, with the examples, edge cases and random
sequences of calls. The tests of every finished part keep running. The inputs are small, and speed
isn't tested.
"""

from __future__ import annotations


class Inventory:
    def __init__(self) -> None:
        raise NotImplementedError("step 1: track the stock and the open orders")

    def add_stock(self, sku: str, quantity: int) -> None:
        raise NotImplementedError

    def available(self, sku: str) -> int:
        raise NotImplementedError

    def reserve(self, order: str, items: list[tuple[str, int]]) -> bool:
        raise NotImplementedError

    def cancel(self, order: str) -> bool:
        raise NotImplementedError

    def ship(self, order: str) -> bool:
        raise NotImplementedError
