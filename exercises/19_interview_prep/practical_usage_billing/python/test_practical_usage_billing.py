from collections import Counter, defaultdict
from functools import partial

from practical_usage_billing import Billing

from practice import TestCase, cases, fresh, mismatch, show

METHODS = {
    1: ["add_plan", "subscribe", "record", "amount"],
    2: ["add_tier", "breakdown"],
    3: ["change_plan", "plan_on"],
    4: ["invoice", "void_event"],
}
FIRST_CALLS = {
    2: ("add_tier", "basic", 1, 1),
    3: ("change_plan", "acme", "basic", 1),
    4: ("invoice", "acme"),
}


class Checked:
    """Forwards calls to a new `Billing`, and checks the result of those that have `returns`."""

    def __init__(self, part=1):
        if part > 1:  # Until you start a part, its tests stop here.
            Checked().call(*FIRST_CALLS[part])
        self.subject, self.calls = Billing(), []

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
        billing = Checked()
        billing.add_plan("basic", 500, 10, returns=True)
        billing.subscribe("acme", "basic", returns=True)
        billing.record("acme", "a", 3, 20, returns=True)
        billing.record("acme", "a", 3, 20, returns=False)
        billing.record("acme", "b", 30, 1, returns=True)
        billing.amount("acme", 0, returns=700)
        billing.amount("acme", 1, returns=510)

    def test_part_1_charges_the_fee_without_usage(self):
        billing = Checked()
        billing.add_plan("basic", 500, 10, returns=True)
        billing.amount("acme", 0, returns=None)
        billing.subscribe("acme", "basic", returns=True)
        billing.amount("acme", 0, returns=500)
        billing.amount("acme", 700, returns=500)

    def test_part_1_rejects_duplicate_and_unknown_names(self):
        billing = Checked()
        billing.subscribe("acme", "basic", returns=False)
        billing.record("acme", "a", 0, 1, returns=False)
        billing.add_plan("basic", 0, 10)
        billing.add_plan("basic", 9, 9, returns=False)
        billing.add_plan("pro", 900, 1)
        billing.subscribe("acme", "basic", returns=True)
        billing.record("acme", "a", 0, 1, returns=True)
        billing.subscribe("acme", "pro", returns=False)
        billing.amount("acme", 0, returns=10)
        billing.amount("acme", 1, returns=0)

    def test_part_1_adds_up_the_usage_of_each_period(self):
        billing = Checked()
        billing.add_plan("basic", 0, 1)
        billing.subscribe("acme", "basic")
        billing.record("acme", "a", 60, 1000)
        billing.record("acme", "b", 30, 1)
        billing.record("acme", "c", 29, 100)
        billing.record("acme", "d", 59, 10)
        billing.record("acme", "e", 30, 1)
        billing.amount("acme", 0, returns=100)
        billing.amount("acme", 1, returns=12)
        billing.amount("acme", 2, returns=1000)

    def test_part_1_counts_an_event_once(self):
        billing = Checked()
        billing.add_plan("basic", 0, 1)
        billing.subscribe("acme", "basic")
        billing.record("acme", "a", 0, 5, returns=True)
        billing.record("acme", "b", 0, 0, returns=True)
        billing.record("acme", "a", 40, 7, returns=False)
        billing.record("acme", "b", 0, 9, returns=False)
        billing.amount("acme", 0, returns=5)
        billing.amount("acme", 1, returns=0)

    def test_part_1_keeps_customers_separate(self):
        billing = Checked()
        billing.add_plan("basic", 0, 3)
        billing.subscribe("acme", "basic")
        billing.subscribe("zeta", "basic")
        billing.record("acme", "a", 0, 5_000_000_000)
        billing.record("zeta", "a", 0, 1, returns=True)
        billing.amount("acme", 0, returns=15_000_000_000)
        billing.amount("zeta", 0, returns=3)

    def test_part_1_customer_name_can_start_with_another(self):
        billing = Checked()
        billing.add_plan("basic", 0, 1)
        billing.subscribe("acme", "basic")
        billing.subscribe("acmeco", "basic")
        billing.record("acme", "copy", 0, 5)
        billing.record("acmeco", "py", 0, 2, returns=True)
        billing.amount("acme", 0, returns=5)
        billing.amount("acmeco", 0, returns=2)

    def test_part_1_matches_the_model_on_random_calls(self):
        compare_with_model(part=1)

    def test_part_2_example(self):
        billing = Checked(part=2)
        billing.add_plan("basic", 500, 0)
        billing.subscribe("acme", "basic")
        billing.record("acme", "a", 3, 350)
        billing.add_tier("basic", 300, 4, returns=True)
        billing.add_tier("basic", 100, 10, returns=True)
        billing.breakdown("acme", 0, returns=[(0, 100), (4, 50), (10, 200)])
        billing.amount("acme", 0, returns=2700)

    def test_part_2_large_thresholds_and_periods_are_compared_by_value(self):
        billing = Checked(part=2)
        billing.add_plan("basic", 0, 1)
        billing.subscribe("acme", "basic")
        billing.add_tier("basic", 1000, 2, returns=True)
        billing.add_tier("basic", 1000, 3, returns=False)
        billing.record("acme", "a", 257 * 30, 1001)
        billing.amount("acme", 257, returns=1002)

    def test_part_2_tier_starts_after_its_threshold(self):
        billing = Checked(part=2)
        billing.add_plan("basic", 0, 10)
        billing.subscribe("acme", "basic")
        billing.add_tier("basic", 100, 1, returns=True)
        billing.record("acme", "a", 0, 60)
        billing.record("acme", "b", 29, 40)
        billing.breakdown("acme", 0, returns=[(10, 100)])
        billing.record("acme", "c", 5, 1)
        billing.amount("acme", 0, returns=1001)

    def test_part_2_rejects_an_unknown_plan_or_a_repeated_threshold(self):
        billing = Checked(part=2)
        billing.add_tier("basic", 5, 9, returns=False)
        billing.add_plan("basic", 0, 10)
        billing.add_plan("pro", 0, 10)
        billing.add_tier("pro", 5, 2, returns=True)
        billing.add_tier("pro", 6, 2)
        billing.add_tier("basic", 5, 1, returns=True)
        billing.add_tier("basic", 5, 3, returns=False)
        billing.subscribe("acme", "basic")
        billing.record("acme", "a", 0, 7)
        billing.amount("acme", 0, returns=52)

    def test_part_2_tiers_can_be_added_in_any_order(self):
        billing = Checked(part=2)
        billing.add_plan("basic", 0, 4)
        billing.add_tier("basic", 20, 2)
        billing.add_tier("basic", 30, 1)
        billing.add_tier("basic", 10, 3)
        billing.subscribe("acme", "basic")
        billing.record("acme", "a", 0, 5_000_000_030)
        billing.breakdown("acme", 0, returns=[(1, 5_000_000_000), (2, 10), (3, 10), (4, 10)])

    def test_part_2_tier_belongs_to_one_plan(self):
        billing = Checked(part=2)
        billing.add_plan("basic", 0, 10)
        billing.add_plan("pro", 0, 9)
        billing.add_tier("basic", 5, 1)
        billing.add_tier("pro", 5, 2, returns=True)
        billing.add_tier("basic", 2, 3)
        billing.subscribe("acme", "pro")
        billing.record("acme", "a", 0, 6)
        billing.breakdown("acme", 0, returns=[(2, 1), (9, 5)])

    def test_part_2_counts_each_period_and_customer_from_one(self):
        billing = Checked(part=2)
        billing.add_plan("basic", 0, 10)
        billing.add_tier("basic", 5, 1)
        billing.subscribe("acme", "basic")
        billing.subscribe("zeta", "basic")
        billing.record("acme", "a", 29, 6)
        billing.record("acme", "b", 30, 4)
        billing.record("zeta", "a", 0, 4)
        billing.amount("acme", 1, returns=40)
        billing.amount("zeta", 0, returns=40)

    def test_part_2_breakdown_merges_equal_prices(self):
        billing = Checked(part=2)
        billing.breakdown("acme", 0, returns=[])
        billing.add_plan("basic", 0, 7)
        billing.subscribe("acme", "basic")
        billing.add_tier("basic", 2, 0)
        billing.add_tier("basic", 5, 7)
        billing.breakdown("acme", 0, returns=[])
        billing.record("acme", "a", 0, 9)
        billing.breakdown("acme", 0, returns=[(0, 3), (7, 6)])

    def test_part_2_matches_the_model_on_random_calls(self):
        compare_with_model(part=2)

    def test_part_3_example(self):
        billing = Checked(part=3)
        billing.add_plan("basic", 500, 10)
        billing.add_plan("pro", 3000, 0)
        billing.add_tier("pro", 300, 2)
        billing.subscribe("acme", "basic")
        billing.record("acme", "a", 19, 5)
        billing.record("acme", "b", 20, 150)
        billing.change_plan("acme", "pro", 20, returns=True)
        billing.breakdown("acme", 0, returns=[(0, 100), (2, 50), (10, 5)])
        billing.amount("acme", 0, returns=1483)

    def test_part_3_rejects_an_unknown_customer_or_plan(self):
        billing = Checked(part=3)
        billing.add_plan("basic", 0, 1)
        billing.change_plan("acme", "basic", 5, returns=False)
        billing.plan_on("acme", 5, returns=None)
        billing.subscribe("acme", "basic")
        billing.change_plan("acme", "pro", 5, returns=False)
        billing.plan_on("acme", 5, returns="basic")

    def test_part_3_changes_can_arrive_in_any_order(self):
        billing = Checked(part=3)
        billing.add_plan("basic", 0, 1)
        billing.add_plan("pro", 0, 1)
        billing.add_plan("team", 0, 1)
        billing.subscribe("acme", "basic")
        billing.change_plan("acme", "team", 50, returns=True)
        billing.change_plan("acme", "pro", 10, returns=True)
        billing.plan_on("acme", 9, returns="basic")
        billing.plan_on("acme", 10, returns="pro")
        billing.plan_on("acme", 49, returns="pro")
        billing.plan_on("acme", 20000, returns="team")

    def test_part_3_change_replaces_one_for_the_same_day(self):
        billing = Checked(part=3)
        billing.add_plan("basic", 30, 1)
        billing.add_plan("pro", 300, 1)
        billing.subscribe("acme", "pro")
        billing.change_plan("acme", "basic", 0, returns=True)
        billing.change_plan("acme", "basic", 40)
        billing.change_plan("acme", "pro", 40, returns=True)
        billing.amount("acme", 0, returns=30)
        billing.amount("acme", 1, returns=210)
        billing.amount("acme", 2, returns=300)

    def test_part_3_prices_usage_by_the_plan_of_its_day(self):
        billing = Checked(part=3)
        billing.add_plan("basic", 0, 100)
        billing.add_plan("pro", 0, 1)
        billing.subscribe("acme", "basic")
        billing.record("acme", "a", 10, 3)
        billing.change_plan("acme", "pro", 10)
        billing.record("acme", "b", 9, 2)
        billing.amount("acme", 0, returns=203)

    def test_part_3_rounds_each_fee_down_once(self):
        billing = Checked(part=3)
        billing.add_plan("basic", 100, 0)
        billing.add_plan("pro", 100, 0)
        billing.subscribe("acme", "basic")
        billing.change_plan("acme", "pro", 2)
        billing.change_plan("acme", "basic", 28)
        billing.amount("acme", 0, returns=99)

    def test_part_3_combines_separate_days_on_the_same_plan(self):
        billing = Checked(part=3)
        billing.add_plan("basic", 0, 10)
        billing.add_tier("basic", 30, 1)
        billing.add_plan("pro", 0, 10)
        billing.subscribe("acme", "basic")
        billing.change_plan("acme", "pro", 10)
        billing.change_plan("acme", "basic", 20)
        billing.record("acme", "a", 0, 25)
        billing.record("acme", "b", 15, 7)
        billing.record("acme", "c", 29, 1)
        billing.breakdown("acme", 0, returns=[(1, 6), (10, 27)])

    def test_part_3_higher_tier_wins_when_thresholds_become_equal(self):
        billing = Checked(part=3)
        billing.add_plan("basic", 0, 0)
        billing.add_plan("pro", 0, 9)
        billing.add_tier("pro", 29, 7)
        billing.add_tier("pro", 10, 8)
        billing.add_tier("pro", 60, 5)
        billing.add_tier("pro", 89, 6)
        billing.subscribe("acme", "basic")
        billing.change_plan("acme", "pro", 29)
        billing.record("acme", "a", 29, 3)
        billing.breakdown("acme", 0, returns=[(6, 1), (7, 2)])

    def test_part_3_prorates_without_floating_point_errors(self):
        billing = Checked(part=3)
        billing.add_plan("basic", 490, 2)
        billing.add_tier("basic", 490, 1)
        billing.add_plan("pro", 300, 4)
        billing.add_tier("pro", 300, 3)
        billing.add_plan("free", 0, 0)
        billing.subscribe("acme", "basic")
        billing.change_plan("acme", "pro", 15)
        billing.change_plan("acme", "free", 26)
        billing.amount("acme", 0, returns=355)
        billing.record("acme", "a", 0, 246)
        billing.record("acme", "b", 15, 111)
        billing.breakdown("acme", 0, returns=[(1, 1), (2, 245), (3, 1), (4, 110)])

    def test_part_3_matches_the_model_on_random_calls(self):
        compare_with_model(part=3)

    def test_part_4_example(self):
        billing = Checked(part=4)
        billing.add_plan("basic", 100, 10)
        billing.subscribe("acme", "basic")
        billing.record("acme", "a", 3, 20)
        billing.invoice("acme", returns=(0, 300))
        billing.add_tier("basic", 5, 1)
        billing.record("acme", "b", 29, 4)
        billing.amount("acme", 0, returns=340)
        billing.invoice("acme", returns=(1, 140))

    def test_part_4_invoices_each_period_in_turn(self):
        billing = Checked(part=4)
        billing.invoice("acme", returns=None)
        billing.add_plan("basic", 100, 1)
        billing.subscribe("acme", "basic")
        billing.subscribe("zeta", "basic")
        billing.record("acme", "a", 30, 5)
        billing.invoice("acme", returns=(0, 100))
        billing.invoice("acme", returns=(1, 105))
        billing.invoice("zeta", returns=(0, 100))
        billing.invoice("acme", returns=(2, 100))

    def test_part_4_bills_late_usage_once_at_the_price_of_its_period(self):
        billing = Checked(part=4)
        billing.add_plan("basic", 0, 10)
        billing.add_tier("basic", 5, 1)
        billing.subscribe("acme", "basic")
        billing.record("acme", "a", 0, 4)
        billing.invoice("acme", returns=(0, 40))
        billing.invoice("acme", returns=(1, 0))
        billing.record("acme", "b", 0, 3)
        billing.invoice("acme", returns=(2, 12))
        billing.invoice("acme", returns=(3, 0))

    def test_part_4_voids_an_event_once_and_keeps_its_id(self):
        billing = Checked(part=4)
        billing.void_event("acme", "a", returns=False)
        billing.add_plan("basic", 0, 1)
        billing.subscribe("acme", "basic")
        billing.void_event("acme", "a", returns=False)
        billing.record("acme", "a", 0, 5, returns=True)
        billing.record("acme", "b", 0, 2)
        billing.record("acme", "c", 0, 0)
        billing.void_event("acme", "a", returns=True)
        billing.void_event("acme", "a", returns=False)
        billing.void_event("acme", "c", returns=True)
        billing.record("acme", "a", 0, 5, returns=False)
        billing.amount("acme", 0, returns=2)

    def test_part_4_carries_credit_forward(self):
        billing = Checked(part=4)
        billing.add_plan("basic", 100, 1)
        billing.subscribe("acme", "basic")
        billing.record("acme", "a", 0, 250)
        billing.invoice("acme", returns=(0, 350))
        billing.void_event("acme", "a")
        billing.invoice("acme", returns=(1, 0))
        billing.invoice("acme", returns=(2, 0))
        billing.invoice("acme", returns=(3, 50))
        billing.invoice("acme", returns=(4, 100))

    def test_part_4_new_tier_skips_only_invoiced_periods(self):
        billing = Checked(part=4)
        billing.add_plan("basic", 0, 10)
        billing.subscribe("acme", "basic")
        billing.subscribe("zeta", "basic")
        billing.record("acme", "a", 0, 8)
        billing.record("acme", "b", 30, 8)
        billing.record("zeta", "a", 0, 8)
        billing.invoice("acme")
        billing.add_tier("basic", 5, 1)
        billing.breakdown("acme", 0, returns=[(10, 8)])
        billing.amount("zeta", 0, returns=53)
        billing.invoice("acme", returns=(1, 53))
        billing.add_tier("basic", 2, 0)
        billing.invoice("acme", returns=(2, 0))

    def test_part_4_backdated_change_uses_the_tiers_from_the_invoice(self):
        billing = Checked(part=4)
        billing.add_plan("basic", 0, 10)
        billing.add_plan("pro", 0, 5)
        billing.add_tier("pro", 2, 3)
        billing.subscribe("acme", "basic")
        billing.record("acme", "a", 0, 8)
        billing.invoice("acme")
        billing.add_tier("pro", 4, 1)
        billing.change_plan("acme", "pro", 0)
        billing.amount("acme", 0, returns=28)

    def test_part_4_backdated_change_can_use_a_newer_plan(self):
        billing = Checked(part=4)
        billing.add_plan("basic", 0, 10)
        billing.subscribe("acme", "basic")
        billing.record("acme", "a", 0, 8)
        billing.invoice("acme", returns=(0, 80))
        billing.add_plan("pro", 30, 20)
        billing.add_tier("pro", 1, 0)
        billing.change_plan("acme", "pro", 0)
        billing.invoice("acme", returns=(1, 140))

    def test_part_4_matches_the_model_on_random_calls(self):
        compare_with_model(part=4)


def compare_with_model(part):
    for rng, size in cases(70, 50):
        billing, model, calls = (
            Checked(part),
            Model(),
            [
                ("add_plan", "basic", 100, 7),
                ("add_plan", "pro", 250, 3),
                ("subscribe", "acme", "basic"),
            ],
        )
        for _ in range(size):
            customer = rng.choice(["acme", "acme", "zeta"])
            plan, event = rng.choice(["basic", "pro", "team"]), rng.choice("abcdef")
            day, period = rng.randrange(60), rng.randrange(2)
            n, price = rng.randrange(12), rng.randrange(8)
            choices = [
                ("add_plan", plan, 10 * n, price),
                ("subscribe", customer, plan),
                ("record", customer, event, day, n),
                ("record", customer, event, day, n),
                ("record", customer, event, day, n),
                ("amount", customer, period),
                ("amount", customer, period),
                ("add_tier", plan, n + 1, price),
                ("add_tier", plan, n + 1, price),
                ("breakdown", customer, period),
                ("change_plan", customer, plan, day),
                ("change_plan", customer, plan, day),
                ("plan_on", customer, day),
                ("invoice", customer),
                ("invoice", customer),
                ("void_event", customer, event),
            ]
            calls.append(rng.choice(choices[: [7, 10, 13, 16][part - 1]]))
        for name, *args in calls:
            billing.call(name, *args, returns=getattr(model, name)(*args))


# The model solves all four parts, so don't read it until you have finished.
class Model:
    """Prices one unit at a time, and copies all the tiers for each invoice."""

    def __init__(self):
        self.plans, self.tiers, self.events, self.voided = {}, {}, {}, set()
        self.changes, self.copies, self.billed = {}, defaultdict(dict), Counter()

    def add_plan(self, plan, fee, unit_price):
        is_new = plan not in self.plans
        self.plans.setdefault(plan, (fee, unit_price))
        return is_new

    def subscribe(self, customer, plan):
        if valid := customer not in self.changes and plan in self.plans:
            self.changes[customer] = {0: plan}
        return valid

    def record(self, customer, event, day, units):
        if valid := customer in self.changes and (customer, event) not in self.events:
            self.events[customer, event] = day, units
        return valid

    def add_tier(self, plan, above, unit_price):
        if valid := plan in self.plans and (plan, above) not in self.tiers:
            self.tiers[plan, above] = unit_price
        return valid

    def change_plan(self, customer, plan, day):
        if valid := customer in self.changes and plan in self.plans:
            self.changes[customer][day] = plan
        return valid

    def plan_on(self, customer, day):
        changes = self.changes.get(customer, {0: None})
        return changes[max(start for start in changes if start <= day)]

    def days(self, customer, period):
        return Counter(self.plan_on(customer, 30 * period + day) for day in range(30))

    def breakdown(self, customer, period):
        tiers = sorted(self.copies[customer].get(period, self.tiers).items())
        days, used, prices = self.days(customer, period), Counter(), Counter()
        for key, (day, units) in self.events.items():
            if key[0] == customer and key not in self.voided and day // 30 == period:
                used[self.plan_on(customer, day)] += units
        for plan, units in used.items():
            for number in range(1, units + 1):
                price = self.plans[plan][1]
                for (name, above), tier_price in tiers:
                    if name == plan and above * days[plan] // 30 < number:
                        price = tier_price
                prices[price] += 1
        return sorted(prices.items())

    def amount(self, customer, period):
        if customer not in self.changes:
            return None
        fees = sum(self.plans[plan][0] * d // 30 for plan, d in self.days(customer, period).items())
        return fees + sum(price * units for price, units in self.breakdown(customer, period))

    def invoice(self, customer):
        if customer not in self.changes:
            return None
        period, before = len(self.copies[customer]), self.billed[customer]
        self.copies[customer][period] = dict(self.tiers)
        total = sum(self.amount(customer, each) for each in range(period + 1))
        self.billed[customer] = max(before, total)
        return period, self.billed[customer] - before

    def void_event(self, customer, event):
        if valid := (customer, event) in self.events.keys() - self.voided:
            self.voided.add((customer, event))
        return valid
