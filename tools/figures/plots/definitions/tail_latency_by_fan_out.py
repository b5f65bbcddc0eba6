"""The probability that at least one of n independent requests is slower than the p99."""

from chart import Axis, Note, Plot, Series, curve


def slow_pages(requests: float) -> float:
    return 100 * (1 - float(0.99**requests))


def plot() -> Plot:
    return Plot(
        x=Axis("Requests per page", [0, 50, 100, 150, 200]),
        y=Axis("Pages with a request slower than the p99", [0, 25, 50, 75, 100], unit="%"),
        series=[Series("", curve(slow_pages, 0, 200))],
        notes=[Note(f"{slow_pages(100):.0f}% at 100", (100, slow_pages(100)), "left")],
    )
