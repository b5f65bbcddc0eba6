"""Find and fix accidentally quadratic code with cProfile

The daily sales report was instant in every test, but it takes minutes for your largest merchant.
Several of its helpers are accidentally quadratic, and others only look slow. The end of this file
profiles it with cProfile. Run it in this directory, first with 4,000 orders and then with 8,000:

    python3 quadratic_hunt.py 4000

Look for the functions whose `cumtime` roughly quadruples. After you fix the worst one, profile
again, because one bottleneck can hide the next.

1. `build_report` returns the same results as it does now, in the same order.
2. It doesn't modify its input.
3. It takes O(n log n) time for n orders, however many customers there are.
4. That bound also holds for any `window`, which is at least 1, and for any order of the values.

Example: for the waits [5, 9, 5, 7] and a window of 2, the peaks are [9, 9, 7]. Customers who spent
30, 50, 50 and 10 cents have the ranks 3, 1, 1 and 4.

How it's tested: the tests compare your reports with a simple model. Then they count the comparisons
and hash computations on each field of 1,200 orders, and allow 60 per order.
"""

from __future__ import annotations

import cProfile
import pstats
import random
import sys
from typing import NamedTuple

PRICE_BANDS = (1_000, 10_000, 100_000)


class Order(NamedTuple):
    id: str
    customer: str
    cents: int  # A refund is negative.
    wait_ms: int


class Report(NamedTuple):
    totals: dict[str, int]
    ranks: dict[str, int]
    bands: list[int]
    largest: list[Order]
    peaks: list[int]


def build_report(orders: list[Order], window: int) -> Report:
    # TODO step 1: profile this function, and fix the helpers that don't scale
    orders = without_retries(orders)
    totals = customer_totals(orders)
    peaks = peak_waits([order.wait_ms for order in orders], window)
    return Report(
        totals, customer_ranks(totals), band_counts(orders), largest_orders(orders), peaks
    )


def without_retries(orders: list[Order]) -> list[Order]:
    """Keeps the first order with each ID."""
    seen, unique = [], []
    for order in orders:
        if order.id not in seen:
            seen.append(order.id)
            unique.append(order)
    return unique


def band_counts(orders: list[Order]) -> list[int]:
    """Counts the orders below each price."""
    counts = [0] * len(PRICE_BANDS)
    for order in orders:
        for index, limit in enumerate(PRICE_BANDS):
            if order.cents < limit:
                counts[index] += 1
    return counts


def orders_of(customer: str, orders: list[Order]) -> list[Order]:
    return [order for order in orders if order.customer == customer]


def customer_totals(orders: list[Order]) -> dict[str, int]:
    """Lists the customers in the order of their first purchase."""
    customers = dict.fromkeys(order.customer for order in orders)
    return {name: sum(order.cents for order in orders_of(name, orders)) for name in customers}


def largest_orders(orders: list[Order]) -> list[Order]:
    largest: list[Order] = []
    for order in orders:
        largest = sorted([*largest, order], key=lambda it: it.cents, reverse=True)[:3]
    return largest


def customer_ranks(totals: dict[str, int]) -> dict[str, int]:
    """Gives rank 1 to the highest total. Equal totals share a rank."""
    descending = sorted(totals.values(), reverse=True)
    return {name: descending.index(total) + 1 for name, total in totals.items()}


def peak_waits(waits: list[int], window: int) -> list[int]:
    """Returns the longest wait in each run of `window` consecutive orders."""
    return [max(waits[start : start + window]) for start in range(len(waits) - window + 1)]


def sample_orders(count: int) -> list[Order]:
    pick = random.Random(1).randrange
    return [
        Order(f"o{pick(9 * count)}", f"c{pick(count)}", pick(200_000), pick(5_000))
        for _ in range(count)
    ]


if __name__ == "__main__":
    size = int(sys.argv[1]) if len(sys.argv) > 1 else 4_000
    sample = sample_orders(size)
    with cProfile.Profile() as profiler:
        build_report(sample, window=size // 4 + 1)
    pstats.Stats(profiler).strip_dirs().sort_stats("cumtime").print_stats(14)
