from __future__ import annotations

import cProfile
import pstats
import random
import sys
from bisect import bisect_right
from collections import deque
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
    orders = without_retries(orders)
    totals = customer_totals(orders)
    peaks = peak_waits([order.wait_ms for order in orders], window)
    return Report(
        totals, customer_ranks(totals), band_counts(orders), largest_orders(orders), peaks
    )


def without_retries(orders: list[Order]) -> list[Order]:
    """Keeps the first order with each ID."""
    # A dict finds an ID in O(1) time, whereas searching a list takes O(n) for every order.
    first: dict[str, Order] = {}
    for order in orders:
        first.setdefault(order.id, order)
    return list(first.values())


def band_counts(orders: list[Order]) -> list[int]:
    """Counts the orders below each price."""
    counts = [0] * len(PRICE_BANDS)
    # These nested loops take linear time, because the number of bands is constant.
    for order in orders:
        for index, limit in enumerate(PRICE_BANDS):
            if order.cents < limit:
                counts[index] += 1
    return counts


def customer_totals(orders: list[Order]) -> dict[str, int]:
    """Lists the customers in the order of their first purchase."""
    totals: dict[str, int] = {}
    for order in orders:
        totals[order.customer] = totals.get(order.customer, 0) + order.cents
    return totals


def largest_orders(orders: list[Order]) -> list[Order]:
    largest: list[Order] = []
    for order in orders:
        # Sorting in a loop is harmless here, because the list never has more than four items.
        largest = sorted([*largest, order], key=lambda it: it.cents, reverse=True)[:3]
    return largest


def customer_ranks(totals: dict[str, int]) -> dict[str, int]:
    """Gives rank 1 to the highest total. Equal totals share a rank."""
    # A rank is 1 plus the number of higher totals, which a binary search counts in O(log n).
    ascending = sorted(totals.values())
    return {
        name: len(totals) - bisect_right(ascending, total) + 1 for name, total in totals.items()
    }


def peak_waits(waits: list[int], window: int) -> list[int]:
    """Returns the longest wait in each run of `window` consecutive orders."""
    peaks = []
    candidates: deque[int] = deque()  # Indexes whose waits are in descending order.
    # A monotonic deque: each index enters and leaves at most once, so this is O(n) for any window.
    for index, wait in enumerate(waits):
        # This wait stays in the window longer, so older ones that don't exceed it can be dropped.
        while candidates and waits[candidates[-1]] <= wait:
            candidates.pop()
        candidates.append(index)

        if candidates[0] <= index - window:
            candidates.popleft()
        if index >= window - 1:
            peaks.append(waits[candidates[0]])
    return peaks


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
