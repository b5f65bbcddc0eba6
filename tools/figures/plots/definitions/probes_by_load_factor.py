"""Knuth's estimates of the probes per lookup in a hash table with linear probing."""

from chart import Axis, Note, Plot, Series, curve


def hit(load: float) -> float:
    return (1 + 1 / (1 - load)) / 2


def miss(load: float) -> float:
    return (1 + 1 / (1 - load) ** 2) / 2


def plot() -> Plot:
    return Plot(
        x=Axis("Load factor", [0, 0.25, 0.5, 0.75, 1]),
        y=Axis("Probes per lookup", [0, 20, 40, 60]),
        series=[
            Series("miss", curve(miss, 0, 0.9)),
            Series("hit", curve(hit, 0, 0.9), "dashed"),
        ],
        notes=[Note(f"{miss(x):.1f} at {x}", (x, miss(x)), "left") for x in (0.75, 0.9)],
    )
