from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field

PERIOD_DAYS = 30


@dataclass
class Plan:
    fee: int
    unit_price: int


@dataclass
class Tier:
    plan: str
    above: int
    unit_price: int


@dataclass
class Event:
    day: int
    units: int
    is_void: bool = False


@dataclass
class Invoice:
    due: int
    tier_count: int  # How many tiers existed when it was issued.


@dataclass
class Customer:
    changes: dict[int, str]  # The plan that starts on each of these days.
    events: dict[str, Event] = field(default_factory=dict)
    invoices: list[Invoice] = field(default_factory=list)

    def plan_on(self, day: int) -> str:
        return self.changes[max(start for start in self.changes if start <= day)]

    def days_by_plan(self, period: int) -> Counter[str]:
        return Counter(self.plan_on(period * PERIOD_DAYS + day) for day in range(PERIOD_DAYS))

    def units_by_plan(self, period: int) -> Counter[str]:
        units: Counter[str] = Counter()
        for event in self.events.values():
            if event.day // PERIOD_DAYS == period and not event.is_void:
                units[self.plan_on(event.day)] += event.units
        return units


class Billing:
    def __init__(self) -> None:
        self.plans: dict[str, Plan] = {}
        self.tiers: list[Tier] = []  # Append-only, so a prefix is an earlier price list.
        self.customers: dict[str, Customer] = {}

    def add_plan(self, plan: str, fee: int, unit_price: int) -> bool:
        if plan in self.plans:
            return False
        self.plans[plan] = Plan(fee, unit_price)
        return True

    def subscribe(self, customer: str, plan: str) -> bool:
        if customer in self.customers or plan not in self.plans:
            return False
        self.customers[customer] = Customer({0: plan})
        return True

    def record(self, customer: str, event: str, day: int, units: int) -> bool:
        account = self.customers.get(customer)
        # Events can arrive more than once, so the ID serves as an idempotency key.
        if account is None or event in account.events:
            return False
        account.events[event] = Event(day, units)
        return True

    def amount(self, customer: str, period: int) -> int | None:
        if customer not in self.customers:
            return None
        return self._amount(self.customers[customer], period)

    def add_tier(self, plan: str, above: int, unit_price: int) -> bool:
        exists = any(tier.plan == plan and tier.above == above for tier in self.tiers)
        if exists or plan not in self.plans:
            return False
        self.tiers.append(Tier(plan, above, unit_price))
        return True

    def breakdown(self, customer: str, period: int) -> list[tuple[int, int]]:
        if customer not in self.customers:
            return []
        return self._breakdown(self.customers[customer], period)

    def change_plan(self, customer: str, plan: str, day: int) -> bool:
        if customer not in self.customers or plan not in self.plans:
            return False
        self.customers[customer].changes[day] = plan
        return True

    def plan_on(self, customer: str, day: int) -> str | None:
        if customer not in self.customers:
            return None
        return self.customers[customer].plan_on(day)

    def invoice(self, customer: str) -> tuple[int, int] | None:
        account = self.customers.get(customer)
        if account is None:
            return None

        # An issued invoice never changes. Billing the total owed minus the total billed picks up
        # corrections to earlier periods, and carries a credit forward until it is used up.
        period = len(account.invoices)
        owed = sum(self._amount(account, each) for each in range(period + 1))
        billed = sum(invoice.due for invoice in account.invoices)
        due = max(0, owed - billed)

        account.invoices.append(Invoice(due, len(self.tiers)))
        return period, due

    def void_event(self, customer: str, event: str) -> bool:
        account = self.customers.get(customer)
        if account is None or event not in account.events or account.events[event].is_void:
            return False
        # Keep the event, so that a duplicate of it is still rejected.
        account.events[event].is_void = True
        return True

    def _amount(self, account: Customer, period: int) -> int:
        days = account.days_by_plan(period)
        # Prorate each fee by its days. Multiplying first means that it is rounded only once.
        fees = sum(self.plans[plan].fee * days[plan] // PERIOD_DAYS for plan in days)
        return fees + sum(price * units for price, units in self._breakdown(account, period))

    def _breakdown(self, account: Customer, period: int) -> list[tuple[int, int]]:
        # A period that has been invoiced keeps the tiers that existed at that time.
        tiers = self.tiers
        if period < len(account.invoices):
            tiers = tiers[: account.invoices[period].tier_count]

        highest_first = sorted(tiers, key=lambda tier: tier.above, reverse=True)
        days = account.days_by_plan(period)
        by_price: Counter[int] = Counter()

        # Graduated pricing: each tier takes the units above its prorated threshold, and leaves the
        # rest to the lower tiers.
        for plan, units in account.units_by_plan(period).items():
            for tier in highest_first:
                threshold = tier.above * days[plan] // PERIOD_DAYS
                if tier.plan == plan and units > threshold:
                    by_price[tier.unit_price] += units - threshold
                    units = threshold
            if units:
                by_price[self.plans[plan].unit_price] += units

        return sorted(by_price.items())
