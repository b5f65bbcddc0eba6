from __future__ import annotations


def growth(samples: list[float]) -> float | None:
    """Returns the counter's increase, like PromQL's `increase` without the extrapolation."""
    if len(samples) < 2:
        return None
    return sum(new if new < old else new - old for old, new in zip(samples, samples[1:]))
