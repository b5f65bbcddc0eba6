from __future__ import annotations

from collections import Counter, defaultdict
from dataclasses import dataclass


@dataclass
class Order:
    items: Counter[str]
    units: Counter[tuple[str, str]]  # By warehouse and SKU.
    deadline: int | None = None  # Set only while the order is an unconfirmed hold.


class Inventory:
    def __init__(self) -> None:
        # The units on each warehouse's shelves, reserved or not. Availability is derived.
        self.on_hand: defaultdict[str, Counter[str]] = defaultdict(Counter)
        self.orders: dict[str, Order] = {}  # The open orders, oldest first.
        self.now = 0

    def add_stock(self, sku: str, quantity: int) -> None:
        self.add_stock_at("main", sku, quantity)

    def available(self, sku: str) -> int:
        return sum(self.available_at(warehouse, sku) for warehouse in self.on_hand)

    def reserve(self, order: str, items: list[tuple[str, int]]) -> bool:
        wanted: Counter[str] = Counter()
        for sku, quantity in items:
            wanted[sku] += quantity

        # Plan the whole order before storing anything, so that a failure needs no rollback.
        units = self._allocate(wanted)
        if order in self.orders or units is None:
            return False

        self.orders[order] = Order(wanted, units)
        return True

    def cancel(self, order: str) -> bool:
        # Reservations are derived from the open orders, so this also releases the units.
        return self.orders.pop(order, None) is not None

    def ship(self, order: str) -> bool:
        if order not in self.orders or self.orders[order].deadline is not None:
            return False

        for (warehouse, sku), quantity in self.orders.pop(order).units.items():
            self.on_hand[warehouse][sku] -= quantity
        return True

    def add_stock_at(self, warehouse: str, sku: str, quantity: int) -> None:
        self.on_hand[warehouse][sku] += quantity

    def available_at(self, warehouse: str, sku: str) -> int:
        return self.on_hand[warehouse][sku] - self._reserved(warehouse, sku)

    def allocation(self, order: str) -> list[tuple[str, str, int]]:
        if order not in self.orders:
            return []
        return sorted((*place, quantity) for place, quantity in self.orders[order].units.items())

    def hold(self, order: str, items: list[tuple[str, int]], seconds: int) -> bool:
        if not self.reserve(order, items):
            return False
        self.orders[order].deadline = self.now + seconds
        return True

    def extend(self, order: str, seconds: int) -> bool:
        found = self.orders.get(order)
        if found is None or found.deadline is None:
            return False
        found.deadline = max(found.deadline, self.now + seconds)
        return True

    def confirm(self, order: str) -> bool:
        found = self.orders.get(order)
        if found is None or found.deadline is None:
            return False
        found.deadline = None
        return True

    def advance_to(self, now: int) -> None:
        self.now = now
        for name, order in list(self.orders.items()):
            if order.deadline is not None and order.deadline <= now:
                self.cancel(name)

    def recount(self, warehouse: str, sku: str, count: int) -> list[str]:
        self.on_hand[warehouse][sku] = count

        affected = [name for name, order in self.orders.items() if order.units[warehouse, sku]]
        # Holds are displaced before confirmed orders, and newer ones before older ones. The sort
        # is stable, so the newest hold ends up last.
        affected.sort(key=lambda name: self.orders[name].deadline is not None)

        displaced = []
        while self._reserved(warehouse, sku) > count:
            name = affected.pop()
            self.orders[name].units.clear()
            displaced.append(name)

        # Reallocate in reverse, so that the order with the strongest claim chooses first.
        canceled = []
        for name in reversed(displaced):
            units = self._allocate(self.orders[name].items)
            if units is None:
                self.cancel(name)
                canceled.append(name)
            else:
                self.orders[name].units = units
        return sorted(canceled)

    def _reserved(self, warehouse: str, sku: str) -> int:
        return sum(order.units[warehouse, sku] for order in self.orders.values())

    def _allocate(self, items: Counter[str]) -> Counter[tuple[str, str]] | None:
        """Chooses the units for an order without changing anything."""
        warehouses = sorted(self.on_hand)
        # Split the order only if no single warehouse can fill it.
        for warehouse in warehouses:
            if units := self._allocate_from([warehouse], items):
                return units
        return self._allocate_from(warehouses, items)

    def _allocate_from(
        self, warehouses: list[str], items: Counter[str]
    ) -> Counter[tuple[str, str]] | None:
        units: Counter[tuple[str, str]] = Counter()
        for sku, missing in items.items():
            for warehouse in warehouses:
                if taken := min(missing, self.available_at(warehouse, sku)):
                    units[warehouse, sku] = taken
                    missing -= taken
            if missing:
                return None
        return units
