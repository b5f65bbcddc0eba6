import random

from quadratic_hunt import Order, Report, build_report

from practice import Rejected, TestCase, cases, expect

SIZE, BUDGET = 1_200, 60
PROFILE = "For a profile, run this next to your file: python3 quadratic_hunt.py 8000"


class Tests(TestCase):
    def test_the_report_stays_the_same(self):
        check([Order(*row) for row in zip("1234", "abcd", [30, 50, 50, 10], [5, 9, 5, 7])], 2)
        for rng, size in [*cases(400, 12, min_size=0), *cases(4, 400, min_size=100)]:
            prices, pick = [-1_000, 0, 999, 1_000, 10_000, 100_000], rng.randrange
            orders = [
                Order(f"o{pick(2 * size)}", f"c{pick(size)}", rng.choice(prices), pick(size))
                for _ in range(size)
            ]
            check(orders, rng.randint(1, size // 2 + 2))

    def test_scales_with_the_number_of_customers(self):
        check_scaling("customer", str)

    def test_scales_with_the_number_of_order_ids(self):
        check_scaling("id", str)

    def test_scales_with_the_number_of_distinct_amounts(self):
        check_scaling("cents", int)

    def test_scales_with_the_window(self):
        check_scaling("wait_ms", int, window=SIZE // 2)


def check(orders, window):
    ids = [order.id for order in orders]
    kept = [order for index, order in enumerate(orders) if ids.index(order.id) == index]
    totals = {a.customer: sum(b.cents for b in kept if b.customer == a.customer) for a in kept}
    waits = [order.wait_ms for order in kept]
    wanted = Report(
        totals,
        {
            name: 1 + sum(other > total for other in totals.values())
            for name, total in totals.items()
        },
        [sum(order.cents < 10**power for order in kept) for power in (3, 4, 5)],
        sorted(kept, key=lambda order: -order.cents)[:3],
        [max(waits[end - window : end]) for end in range(window, len(kept) + 1)],
    )
    argument = list(orders)
    report = build_report(argument, window)
    shown = list(map(tuple, orders)) if len(orders) < 20 else f"{len(orders)} random orders"
    for name in Report._fields:
        pair = [getattr(it, name) for it in (report, wanted)]
        expect(
            f"the {name} for {shown} and {window=}",
            *(list(it.items()) if isinstance(it, dict) else it for it in pair),
        )
    expect("the orders after the call", argument, orders)


def counting(base, message):
    """Returns a subclass of `str` or `int` whose instances share a budget of operations."""
    budget = iter(range(BUDGET * SIZE))

    def charged(method):
        def call(*args):
            if next(budget, None) is None:
                raise Rejected(message)
            return method(*args)

        return call

    def still_counted(method):
        return lambda *args: kind(method(*args))

    methods = {
        name: charged(getattr(base, name))
        for name in "__eq__ __ne__ __lt__ __le__ __gt__ __ge__ __hash__".split()
    }
    if base is int:
        methods.update(
            {name: still_counted(getattr(int, name)) for name in ("__add__", "__radd__", "__neg__")}
        )
    kind = type("Counted", (base,), methods)
    return kind


def check_scaling(field, base, window=1):
    shapes = {
        "shuffled": random.Random(1).sample(range(SIZE), SIZE),
        "ascending": range(SIZE),
        "descending": range(SIZE, 0, -1),
        "repeating": [n % 400 for n in range(SIZE)],
        "equal": [7] * SIZE,
    }
    for shape, values in shapes.items():
        what = f"{SIZE:,} orders with {shape} values of `{field}`"
        kind = counting(base, f"{what} took over {BUDGET} operations each\n{PROFILE}")
        orders = [
            Order(f"o{n}", f"c{n}", 1, 1)._replace(**{field: kind(value)})
            for n, value in enumerate(values)
        ]
        build_report(orders, window)
