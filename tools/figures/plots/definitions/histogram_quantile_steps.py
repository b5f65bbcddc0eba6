"""The p99 that histogram_quantile estimates when every request takes the same time."""

from itertools import pairwise

from chart import Axis, Plot, Series

BOUNDS = [0, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5]


def plot() -> Plot:
    estimates = [
        (latency, low + 0.99 * (high - low))
        for low, high in pairwise(BOUNDS)
        for latency in (low, high)
    ]
    return Plot(
        x=Axis("Real latency (s)", [0, 1, 2, 3, 4, 5]),
        y=Axis("p99 (s)", [0, 1, 2, 3, 4, 5, 6]),
        series=[Series("estimated", estimates), Series("real", [(0, 0), (5, 5)], "dashed")],
    )
