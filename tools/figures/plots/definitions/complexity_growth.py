"""The number of steps that four complexity classes take as the input grows."""

from math import log2

from chart import Axis, Plot, Series


def plot() -> Plot:
    sizes = [10 ** (step / 10) for step in range(10, 41)]
    return Plot(
        x=Axis("Input size n", [10, 100, 1_000, 10_000], log=True),
        y=Axis("Steps", [1, 100, 10_000, 1_000_000, 100_000_000], log=True),
        series=[
            Series("O(n^2)", [(n, n * n) for n in sizes]),
            Series("O(n log n)", [(n, n * log2(n)) for n in sizes], "dashed"),
            Series("O(n)", [(n, n) for n in sizes]),
            Series("O(log n)", [(n, log2(n)) for n in sizes], "dashed"),
        ],
    )
