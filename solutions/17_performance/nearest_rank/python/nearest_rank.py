from __future__ import annotations


def percentile(values: list[int], percent: int) -> int | None:
    if not values:
        return None
    rank = (len(values) * percent + 99) // 100  # Rounds up without floating point.
    return sorted(values)[max(rank, 1) - 1]
