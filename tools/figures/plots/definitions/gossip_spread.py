"""A simulation of push gossip, in which each informed node contacts one random node per round."""

from random import Random

from chart import Axis, Plot, Point, Series

NODES = 1_000


def spread(loss: float) -> list[Point]:
    random = Random(1)
    informed = {0}
    points: list[Point] = []
    for round_number in range(26):
        points.append((round_number, len(informed)))
        informed |= {int(random.random() * NODES) for _ in informed if random.random() >= loss}
    return points


def plot() -> Plot:
    return Plot(
        x=Axis("Rounds", [0, 5, 10, 15, 20, 25]),
        y=Axis("Nodes that have the update", [0, 250, 500, 750, 1_000]),
        series=[Series("no loss", spread(0)), Series("25% loss", spread(0.25), "dashed")],
    )
