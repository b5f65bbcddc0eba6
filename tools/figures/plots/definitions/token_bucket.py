"""The tokens in a bucket that holds three and gains one every two seconds."""

from chart import Axis, Note, Plot, Point, Series

CAPACITY, RATE = 3, 0.5
REQUESTS = [0, 0, 0, 0, 1, 2, 9]


def levels() -> list[Point]:
    tokens: float = CAPACITY
    points: list[Point] = []
    for second in range(11):
        tokens = min(CAPACITY, tokens + RATE)
        points.append((second, tokens))
        tokens -= min(int(tokens), REQUESTS.count(second))
        points.append((second, tokens))
    return points


def plot() -> Plot:
    points = levels()
    return Plot(
        x=Axis("Seconds", [0, 2, 4, 6, 8, 10]),
        y=Axis("Tokens", [0, 1, 2, 3, 4]),
        series=[Series("", points)],
        notes=[Note("burst of 3", points[0]), Note("full", (8, dict(points)[8]), "left")],
    )
