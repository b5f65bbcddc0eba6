"""Practical round: usage billing

Your company charges for its API by usage. Write the service that receives usage events and
calculates what each customer owes. Prices are whole numbers of cents. Days are numbered from 0, and
a billing period has 30 days, so period 0 is days 0 to 29 and period 1 is days 30 to 59.

There are four parts. When one passes, watch mode and `backlings show` reveal the next.
Earlier rules still apply unless a part says otherwise, and each example starts from scratch.

Part 1: Flat prices

1. `add_plan` defines a plan with a fee for each period and a price for each unit. It fails if the
   plan already exists.
2. `subscribe` adds a customer, who is on that plan from day 0. It fails if the customer already
   exists or the plan doesn't.
3. `record` stores a usage event: the customer used `units` units on `day`, and `event` is its ID.
   Events can arrive in any order, and more than once. `record` fails if the customer is unknown or
   already has an event with this ID, even one with a different day or number of units.
4. These three methods return `True` on success. If they fail, they change nothing and return
   `False`.
5. `amount` returns the plan's fee plus the price of the units that the customer used in the period,
   or `None` for an unknown customer.

Numbers can be 0 but are never negative.

Example:

    add_plan("basic", 500, 10)  -> True
    subscribe("acme", "basic")  -> True
    record("acme", "a", 3, 20)  -> True
    record("acme", "a", 3, 20)  -> False
    record("acme", "b", 30, 1)  -> True
    amount("acme", 0)           -> 700
    amount("acme", 1)           -> 510

How it's tested: the tests call only the public methods, with the examples, edge cases and random
sequences of calls. The tests of every finished part keep running. The inputs are small, and speed
isn't tested.
"""

from __future__ import annotations


class Billing:
    def __init__(self) -> None:
        raise NotImplementedError("step 1: store the plans, customers and usage")

    def add_plan(self, plan: str, fee: int, unit_price: int) -> bool:
        raise NotImplementedError

    def subscribe(self, customer: str, plan: str) -> bool:
        raise NotImplementedError

    def record(self, customer: str, event: str, day: int, units: int) -> bool:
        raise NotImplementedError

    def amount(self, customer: str, period: int) -> int | None:
        raise NotImplementedError
