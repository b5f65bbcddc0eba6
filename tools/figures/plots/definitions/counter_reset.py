"""A counter that grows by 2 per second, is scraped every 15 seconds and restarts once."""

from chart import Axis, Note, Plot, Series

INITIAL, PER_SECOND = 100, 2
STOPS_AT, RESTARTS_AT = 35, 40


def value(second: int) -> int:
    if second < RESTARTS_AT:
        return INITIAL + PER_SECOND * second
    return PER_SECOND * (second - RESTARTS_AT)


def plot() -> Plot:
    actual = [(second, value(second)) for second in (0, STOPS_AT)]
    actual += [(STOPS_AT, 0), (RESTARTS_AT, 0), (60, value(60))]
    samples = [(second, value(second)) for second in (15, 30, 45, 60)]
    return Plot(
        x=Axis("Seconds", [0, 15, 30, 45, 60]),
        y=Axis("Counter value", [0, 50, 100, 150, 200]),
        series=[Series("", actual, "dashed")],
        notes=[Note(str(count), (second, count), "left") for second, count in samples],
    )
