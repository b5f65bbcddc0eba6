from collections import Counter
from functools import partial

from practical_inventory import Inventory

from practice import TestCase, cases, fresh, mismatch, show

METHODS = {
    1: ["add_stock", "available", "reserve", "cancel", "ship"],
    2: ["add_stock_at", "available_at", "allocation"],
    3: ["hold", "extend", "confirm", "advance_to"],
    4: ["recount"],
}
FIRST_CALLS = {
    2: ("add_stock_at", "east", "mug", 1),
    3: ("hold", "a", [("mug", 1)], 1),
    4: ("recount", "main", "mug", 1),
}


class Checked:
    """Forwards calls to a new `Inventory`, and checks the result of those that have `returns`."""

    def __init__(self, part=1):
        if part > 1:  # Until you start a part, its tests stop here.
            Checked().call(*FIRST_CALLS[part])
        self.subject, self.calls = Inventory(), []

    def __getattr__(self, name):
        return partial(self.call, name)

    def call(self, name, *args, returns=...):
        if not hasattr(self.subject, name):
            part = next(n for n, names in METHODS.items() if name in names)
            raise NotImplementedError(f"step {part}: add the method `{name}`")
        self.calls.append((name, args))
        try:
            actual = getattr(self.subject, name)(*fresh(args))
        except NotImplementedError as error:
            error.args = error.args or (f"step 1: write `{name}`",)
            raise
        except Exception as error:
            last, earlier = self.describe_calls()
            raise AssertionError(f"{last}\nraised {type(error).__name__}\n{earlier}") from error
        if returns is not ... and actual != returns:
            last, earlier = self.describe_calls()
            raise AssertionError(f"{mismatch(last, show(returns), show(actual))}\n{earlier}")

    def describe_calls(self):
        *earlier, last = [f"{name}({', '.join(map(repr, args))})" for name, args in self.calls]
        return last, f"earlier calls: {', '.join(earlier) or 'none'}"


class Tests(TestCase):
    def test_part_1_example(self):
        inventory = Checked()
        inventory.add_stock("mug", 5)
        inventory.add_stock("pen", 1)
        inventory.reserve("a", [("mug", 2), ("pen", 1)], returns=True)
        inventory.reserve("b", [("mug", 1), ("pen", 1)], returns=False)
        inventory.available("mug", returns=3)
        inventory.cancel("a", returns=True)
        inventory.available("mug", returns=5)

    def test_part_1_adds_stock(self):
        inventory = Checked()
        inventory.available("mug", returns=0)
        inventory.add_stock("mug", 5)
        inventory.add_stock("pen", 1)
        inventory.add_stock("mug", 5_000_000_000)
        inventory.available("mug", returns=5_000_000_005)
        inventory.available("pen", returns=1)

    def test_part_1_reserves_up_to_the_last_unit(self):
        inventory = Checked()
        inventory.add_stock("mug", 5)
        inventory.reserve("a", [("mug", 2)], returns=True)
        inventory.reserve("b", [("mug", 4)], returns=False)
        inventory.reserve("b", [("mug", 3)], returns=True)
        inventory.available("mug", returns=0)
        inventory.reserve("c", [("mug", 1)], returns=False)

    def test_part_1_reserves_all_items_or_none(self):
        inventory = Checked()
        inventory.add_stock("mug", 5)
        inventory.add_stock("pen", 5)
        inventory.reserve("a", [("mug", 1), ("hat", 1), ("pen", 1)], returns=False)
        inventory.reserve("a", [("mug", 1), ("pen", 6)], returns=False)
        inventory.available("mug", returns=5)
        inventory.available("pen", returns=5)
        inventory.cancel("a", returns=False)

    def test_part_1_adds_up_a_repeated_sku(self):
        inventory = Checked()
        inventory.add_stock("mug", 5)
        inventory.add_stock("pen", 1)
        inventory.reserve("a", [("mug", 3), ("pen", 1), ("mug", 3)], returns=False)
        inventory.reserve("a", [("mug", 1), ("pen", 1), ("mug", 3)], returns=True)
        inventory.available("mug", returns=1)
        inventory.cancel("a")
        inventory.available("mug", returns=5)

    def test_part_1_rejects_the_id_of_an_open_order(self):
        inventory = Checked()
        inventory.add_stock("mug", 5)
        inventory.reserve("a", [("mug", 1)])
        inventory.reserve("a", [("mug", 2)], returns=False)
        inventory.available("mug", returns=4)
        inventory.cancel("a")
        inventory.reserve("a", [("mug", 2)], returns=True)
        inventory.ship("a")
        inventory.reserve("a", [("mug", 3)], returns=True)

    def test_part_1_closes_an_order_only_once(self):
        inventory = Checked()
        inventory.add_stock("mug", 5)
        inventory.ship("a", returns=False)
        inventory.reserve("a", [("mug", 1)])
        inventory.reserve("b", [("mug", 2)])
        inventory.cancel("a", returns=True)
        inventory.ship("b", returns=True)
        inventory.cancel("a", returns=False)
        inventory.ship("a", returns=False)
        inventory.cancel("b", returns=False)
        inventory.ship("b", returns=False)
        inventory.available("mug", returns=3)

    def test_part_1_matches_the_model_on_random_calls(self):
        compare_with_model(part=1)

    def test_part_2_example(self):
        inventory = Checked(part=2)
        inventory.add_stock_at("east", "mug", 2)
        inventory.add_stock_at("west", "mug", 5)
        inventory.reserve("a", [("mug", 3)], returns=True)
        inventory.allocation("a", returns=[("west", "mug", 3)])
        inventory.reserve("b", [("mug", 3)], returns=True)
        inventory.allocation("b", returns=[("east", "mug", 2), ("west", "mug", 1)])
        inventory.available("mug", returns=1)

    def test_part_2_counts_stock_by_warehouse(self):
        inventory = Checked(part=2)
        inventory.add_stock_at("east", "mug", 2)
        inventory.add_stock("mug", 3)
        inventory.add_stock_at("main", "mug", 4)
        inventory.available_at("main", "mug", returns=7)
        inventory.available_at("east", "mug", returns=2)
        inventory.available_at("east", "pen", returns=0)
        inventory.available_at("west", "mug", returns=0)
        inventory.available("mug", returns=9)

    def test_part_2_prefers_the_first_warehouse_that_has_everything(self):
        inventory = Checked(part=2)
        inventory.add_stock_at("west", "mug", 9)
        inventory.add_stock_at("west", "pen", 9)
        inventory.add_stock_at("east", "mug", 9)
        inventory.add_stock("pen", 1)
        inventory.add_stock("mug", 2)
        inventory.reserve("a", [("pen", 1), ("mug", 2)])
        inventory.allocation("a", returns=[("main", "mug", 2), ("main", "pen", 1)])
        inventory.reserve("b", [("pen", 1), ("mug", 2)])
        inventory.allocation("b", returns=[("west", "mug", 2), ("west", "pen", 1)])

    def test_part_2_splits_in_alphabetical_order(self):
        inventory = Checked(part=2)
        inventory.add_stock_at("west", "mug", 9)
        inventory.add_stock("mug", 1)
        inventory.add_stock_at("east", "mug", 2)
        inventory.add_stock_at("east", "pen", 1)
        inventory.reserve("a", [("pen", 1), ("mug", 4)], returns=True)
        inventory.allocation(
            "a",
            returns=[
                ("east", "mug", 2),
                ("east", "pen", 1),
                ("main", "mug", 1),
                ("west", "mug", 1),
            ],
        )

    def test_part_2_warehouse_name_can_start_with_another(self):
        inventory = Checked(part=2)
        inventory.add_stock_at("eastbay", "leaf", 1)
        inventory.add_stock_at("east", "pen", 1)
        inventory.available_at("east", "bayleaf", returns=0)
        inventory.reserve("a", [("leaf", 1), ("pen", 1)], returns=True)
        inventory.allocation("a", returns=[("east", "pen", 1), ("eastbay", "leaf", 1)])

    def test_part_2_lists_only_the_units_of_an_open_order(self):
        inventory = Checked(part=2)
        inventory.add_stock_at("east", "mug", 1)
        inventory.add_stock("mug", 2)
        inventory.add_stock_at("west", "mug", 2)
        inventory.reserve("a", [("mug", 1)])
        inventory.reserve("b", [("mug", 1), ("mug", 2)])
        inventory.allocation("b", returns=[("main", "mug", 2), ("west", "mug", 1)])
        inventory.ship("b")
        inventory.allocation("b", returns=[])
        inventory.allocation("c", returns=[])

    def test_part_2_cancels_and_ships_in_the_right_warehouses(self):
        inventory = Checked(part=2)
        inventory.add_stock_at("east", "mug", 2)
        inventory.add_stock_at("west", "mug", 2)
        inventory.reserve("a", [("mug", 5)], returns=False)
        inventory.reserve("a", [("mug", 3)])
        inventory.cancel("a")
        inventory.available_at("east", "mug", returns=2)
        inventory.available_at("west", "mug", returns=2)
        inventory.reserve("a", [("mug", 3)])
        inventory.ship("a")
        inventory.available_at("east", "mug", returns=0)
        inventory.available_at("west", "mug", returns=1)

    def test_part_2_matches_the_model_on_random_calls(self):
        compare_with_model(part=2)

    def test_part_3_example(self):
        inventory = Checked(part=3)
        inventory.add_stock("mug", 5)
        inventory.hold("a", [("mug", 2)], 60, returns=True)
        inventory.hold("b", [("mug", 3)], 60, returns=True)
        inventory.advance_to(59)
        inventory.confirm("a", returns=True)
        inventory.advance_to(60)
        inventory.confirm("b", returns=False)
        inventory.available("mug", returns=3)

    def test_part_3_hold_works_like_reserve(self):
        inventory = Checked(part=3)
        inventory.add_stock("mug", 5)
        inventory.hold("a", [("mug", 6)], 10, returns=False)
        inventory.hold("a", [("mug", 2)], 10, returns=True)
        inventory.reserve("a", [("mug", 1)], returns=False)
        inventory.reserve("b", [("mug", 1)])
        inventory.hold("b", [("mug", 1)], 10, returns=False)
        inventory.allocation("a", returns=[("main", "mug", 2)])
        inventory.advance_to(10)
        inventory.available("mug", returns=4)

    def test_part_3_expires_exactly_at_the_deadline(self):
        inventory = Checked(part=3)
        inventory.add_stock_at("east", "mug", 5)
        inventory.advance_to(1_700_000_000)
        inventory.hold("a", [("mug", 2)], 10)
        inventory.advance_to(1_700_000_009)
        inventory.available("mug", returns=3)
        inventory.advance_to(1_700_000_010)
        inventory.available_at("east", "mug", returns=5)
        inventory.allocation("a", returns=[])
        inventory.cancel("a", returns=False)

    def test_part_3_expires_every_hold_that_is_due(self):
        inventory = Checked(part=3)
        inventory.add_stock("mug", 7)
        inventory.hold("a", [("mug", 1)], 30)
        inventory.hold("b", [("mug", 2)], 10)
        inventory.hold("c", [("mug", 4)], 10)
        inventory.advance_to(25)
        inventory.available("mug", returns=6)
        inventory.extend("b", 10, returns=False)
        inventory.confirm("c", returns=False)

    def test_part_3_extends_from_now_and_never_shortens(self):
        inventory = Checked(part=3)
        inventory.add_stock("mug", 1)
        inventory.hold("a", [("mug", 1)], 10)
        inventory.advance_to(5)
        inventory.extend("a", 10, returns=True)
        inventory.extend("a", 1, returns=True)
        inventory.advance_to(14)
        inventory.available("mug", returns=0)
        inventory.advance_to(15)
        inventory.available("mug", returns=1)

    def test_part_3_confirmed_order_never_expires(self):
        inventory = Checked(part=3)
        inventory.add_stock("mug", 5)
        inventory.hold("a", [("mug", 2)], 10)
        inventory.ship("a", returns=False)
        inventory.confirm("a", returns=True)
        inventory.confirm("a", returns=False)
        inventory.extend("a", 5, returns=False)
        inventory.advance_to(1000)
        inventory.ship("a", returns=True)
        inventory.available("mug", returns=3)

    def test_part_3_reused_id_does_not_inherit_a_deadline(self):
        inventory = Checked(part=3)
        inventory.add_stock("mug", 5)
        inventory.hold("a", [("mug", 1)], 10)
        inventory.hold("b", [("mug", 1)], 10)
        inventory.cancel("a", returns=True)
        inventory.cancel("b")
        inventory.reserve("a", [("mug", 1)])
        inventory.hold("b", [("mug", 2)], 20)
        inventory.advance_to(10)
        inventory.available("mug", returns=2)
        inventory.advance_to(20)
        inventory.available("mug", returns=4)

    def test_part_3_matches_the_model_on_random_calls(self):
        compare_with_model(part=3)

    def test_part_4_example(self):
        inventory = Checked(part=4)
        inventory.add_stock_at("east", "mug", 5)
        inventory.add_stock_at("west", "mug", 2)
        inventory.hold("a", [("mug", 3)], 60)
        inventory.reserve("b", [("mug", 2)])
        inventory.recount("east", "mug", 4, returns=[])
        inventory.allocation("a", returns=[("east", "mug", 2), ("west", "mug", 1)])
        inventory.recount("east", "mug", 2, returns=["a"])
        inventory.available("mug", returns=2)

    def test_part_4_count_includes_reserved_but_not_shipped_units(self):
        inventory = Checked(part=4)
        inventory.add_stock("mug", 9)
        inventory.reserve("a", [("mug", 2)])
        inventory.reserve("b", [("mug", 3)])
        inventory.ship("b")
        inventory.recount("main", "mug", 5, returns=[])
        inventory.available("mug", returns=3)
        inventory.recount("main", "mug", 2, returns=[])
        inventory.cancel("a")
        inventory.available("mug", returns=2)
        inventory.recount("east", "pen", 4, returns=[])
        inventory.available("pen", returns=4)

    def test_part_4_displaces_the_newest_orders_first(self):
        inventory = Checked(part=4)
        inventory.add_stock("mug", 3)
        inventory.reserve("b", [("mug", 1)])
        inventory.reserve("a", [("mug", 1)])
        inventory.reserve("c", [("mug", 1)])
        inventory.recount("main", "mug", 1, returns=["a", "c"])
        inventory.cancel("c", returns=False)
        inventory.recount("main", "mug", 0, returns=["b"])

    def test_part_4_returns_canceled_ids_in_alphabetical_order(self):
        inventory = Checked(part=4)
        inventory.add_stock("mug", 3)
        inventory.reserve("b", [("mug", 1)])
        inventory.reserve("c", [("mug", 1)])
        inventory.reserve("a", [("mug", 1)])
        inventory.recount("main", "mug", 0, returns=["a", "b", "c"])

    def test_part_4_displaces_holds_before_confirmed_orders(self):
        inventory = Checked(part=4)
        inventory.add_stock("mug", 3)
        inventory.hold("a", [("mug", 1)], 10)
        inventory.hold("b", [("mug", 1)], 5)
        inventory.reserve("c", [("mug", 1)])
        inventory.extend("a", 20)
        inventory.recount("main", "mug", 2, returns=["b"])
        inventory.recount("main", "mug", 1, returns=["a"])

    def test_part_4_leaves_other_orders_alone(self):
        inventory = Checked(part=4)
        inventory.add_stock("mug", 2)
        inventory.add_stock("pen", 1)
        inventory.add_stock_at("west", "mug", 1)
        inventory.reserve("a", [("mug", 1)])
        inventory.reserve("b", [("mug", 1)])
        inventory.reserve("c", [("mug", 1)])
        inventory.reserve("d", [("pen", 1)])
        inventory.add_stock_at("east", "mug", 9)
        inventory.add_stock_at("east", "pen", 9)
        inventory.recount("main", "mug", 1, returns=[])
        inventory.allocation("a", returns=[("main", "mug", 1)])
        inventory.allocation("b", returns=[("east", "mug", 1)])
        inventory.allocation("c", returns=[("west", "mug", 1)])
        inventory.allocation("d", returns=[("main", "pen", 1)])

    def test_part_4_displaced_order_releases_everything(self):
        inventory = Checked(part=4)
        inventory.add_stock("mug", 1)
        inventory.add_stock("pen", 1)
        inventory.add_stock_at("west", "pen", 1)
        inventory.reserve("a", [("mug", 1), ("pen", 2)])
        inventory.add_stock_at("east", "mug", 1)
        inventory.add_stock_at("east", "pen", 2)
        inventory.recount("main", "mug", 0, returns=[])
        inventory.allocation("a", returns=[("east", "mug", 1), ("east", "pen", 2)])
        inventory.recount("east", "mug", 0, returns=["a"])
        inventory.available("pen", returns=4)

    def test_part_4_allocates_the_last_displaced_order_first(self):
        inventory = Checked(part=4)
        inventory.add_stock("mug", 6)
        inventory.hold("a", [("mug", 1)], 10)
        inventory.reserve("b", [("mug", 3)])
        inventory.reserve("c", [("mug", 2)])
        inventory.add_stock_at("west", "mug", 2)
        inventory.recount("main", "mug", 2, returns=["c"])
        inventory.allocation("b", returns=[("main", "mug", 2), ("west", "mug", 1)])
        inventory.allocation("a", returns=[("west", "mug", 1)])

    def test_part_4_moved_order_keeps_its_age(self):
        inventory = Checked(part=4)
        inventory.add_stock("mug", 1)
        inventory.add_stock_at("west", "mug", 2)
        inventory.reserve("a", [("mug", 1)])
        inventory.reserve("b", [("mug", 1)])
        inventory.recount("main", "mug", 0, returns=[])
        inventory.recount("west", "mug", 1, returns=["b"])

    def test_part_4_moved_hold_keeps_its_deadline(self):
        inventory = Checked(part=4)
        inventory.add_stock("mug", 1)
        inventory.add_stock_at("west", "mug", 1)
        inventory.hold("a", [("mug", 1)], 10)
        inventory.advance_to(9)
        inventory.recount("main", "mug", 0, returns=[])
        inventory.available("mug", returns=0)
        inventory.advance_to(10)
        inventory.available_at("west", "mug", returns=1)
        inventory.available_at("main", "mug", returns=0)

    def test_part_4_age_comes_from_the_call_that_opened_the_order(self):
        inventory = Checked(part=4)
        inventory.add_stock("mug", 3)
        inventory.reserve("c", [("mug", 1)])
        inventory.hold("a", [("mug", 1)], 10)
        inventory.reserve("b", [("mug", 1)])
        inventory.confirm("a")
        inventory.cancel("c")
        inventory.reserve("c", [("mug", 1)])
        inventory.recount("main", "mug", 2, returns=["c"])
        inventory.recount("main", "mug", 1, returns=["b"])

    def test_part_4_rejected_call_does_not_make_an_order_newer(self):
        inventory = Checked(part=4)
        inventory.add_stock("mug", 3)
        inventory.reserve("a", [("mug", 1)])
        inventory.reserve("b", [("mug", 1)])
        inventory.reserve("a", [("mug", 1)], returns=False)
        inventory.hold("a", [("mug", 1)], 10, returns=False)
        inventory.recount("main", "mug", 1, returns=["b"])

    def test_part_4_matches_the_model_on_random_calls(self):
        compare_with_model(part=4)


def compare_with_model(part):
    for rng, size in cases(150, 50):
        inventory, model, calls = (
            Checked(part),
            Model(),
            [("add_stock", "mug", 6), ("add_stock", "pen", 4)],
        )
        now = 0
        for _ in range(size):
            now += rng.randint(0, 1)
            order, warehouse = rng.choice("abcd"), rng.choice(["east", "main", "west"])
            sku, n = rng.choice(["mug", "pen"]), rng.randint(1, 4)
            items = [(sku, n), (rng.choice(["mug", "pen"]), 1)][: rng.randint(1, 2)]
            seconds, count = rng.randint(1, 15), rng.randint(0, 4)
            choices = [
                ("add_stock", sku, n),
                ("available", sku),
                ("reserve", order, items),
                ("reserve", order, items),
                ("cancel", order),
                ("ship", order),
                ("add_stock_at", warehouse, sku, n),
                ("add_stock_at", warehouse, sku, n),
                ("available_at", warehouse, sku),
                ("allocation", order),
                ("allocation", order),
                ("hold", order, items, seconds),
                ("hold", order, items, seconds),
                ("extend", order, seconds),
                ("confirm", order),
                ("advance_to", now),
                ("recount", warehouse, sku, count),
                ("recount", warehouse, sku, count),
                ("recount", warehouse, sku, count),
            ]
            calls.append(rng.choice(choices[: [6, 11, 16, 19][part - 1]]))
        for name, *args in calls:
            inventory.call(name, *args, returns=getattr(model, name)(*args))


# The model solves all four parts, so don't read it until you have finished.
class Model:
    """Keeps each available or reserved unit as a (warehouse, SKU) pair in a list."""

    def __init__(self):
        self.free, self.orders, self.deadlines, self.now = [], {}, {}, 0

    def add_stock(self, sku, quantity):
        self.add_stock_at("main", sku, quantity)

    def add_stock_at(self, warehouse, sku, quantity):
        self.free += [(warehouse, sku)] * quantity

    def available(self, sku):
        return sum(unit[1] == sku for unit in self.free)

    def available_at(self, warehouse, sku):
        return self.free.count((warehouse, sku))

    def take(self, skus):
        self.free.sort()
        for warehouse in [*sorted({unit[0] for unit in self.free}), None]:
            missing, taken, left = list(skus), [], []
            for unit in self.free:
                if warehouse in (unit[0], None) and unit[1] in missing:
                    missing.remove(unit[1])
                    taken.append(unit)
                else:
                    left.append(unit)
            if not missing:
                self.free = left
                return taken
        return []

    def reserve(self, order, items):
        skus = [sku for sku, quantity in items for _ in range(quantity)]
        if order in self.orders or not (taken := self.take(skus)):
            return False
        self.orders[order] = taken
        return True

    def cancel(self, order):
        self.deadlines.pop(order, None)
        self.free += self.orders.get(order, [])
        return self.orders.pop(order, None) is not None

    def ship(self, order):
        return order not in self.deadlines and self.orders.pop(order, None) is not None

    def allocation(self, order):
        return [(*unit, n) for unit, n in Counter(self.orders.get(order, [])).items()]

    def hold(self, order, items, seconds):
        if reserved := self.reserve(order, items):
            self.deadlines[order] = self.now + seconds
        return reserved

    def extend(self, order, seconds):
        if order in self.deadlines:
            self.deadlines[order] = max(self.deadlines[order], self.now + seconds)
        return order in self.deadlines

    def confirm(self, order):
        return self.deadlines.pop(order, None) is not None

    def advance_to(self, now):
        self.now = now
        for order in [order for order, at in self.deadlines.items() if at <= now]:
            self.cancel(order)

    def recount(self, warehouse, sku, count):
        unit, displaced = (warehouse, sku), []
        reserved = sum(units.count(unit) for units in self.orders.values())
        for order in reversed(sorted(self.orders, key=lambda order: order in self.deadlines)):
            if reserved > count and unit in self.orders[order]:
                reserved -= self.orders[order].count(unit)
                self.free += self.orders[order]
                displaced.insert(0, order)
        self.free = [other for other in self.free if other != unit] + [unit] * (count - reserved)
        for order in displaced:
            self.orders[order] = self.take([unit[1] for unit in self.orders[order]])
        return [
            order for order in sorted(displaced) if not self.orders[order] and self.cancel(order)
        ]
