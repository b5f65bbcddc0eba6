"""The backlog of a queue whose workers process 2,000 messages per second, during a burst."""

from chart import Axis, Note, Plot, Series, curve

CAPACITY, BURST_RATE, NORMAL_RATE = 2000, 5000, 500
BURST_SECONDS = 60


def backlog(second: float) -> float:
    burst = min(second, BURST_SECONDS)
    arrived = burst * BURST_RATE + (second - burst) * NORMAL_RATE
    return max(arrived - second * CAPACITY, 0)


def plot() -> Plot:
    return Plot(
        x=Axis("Seconds since the burst began", [0, 60, 120, 180, 240]),
        y=Axis("Messages waiting", [0, 50_000, 100_000, 150_000, 200_000]),
        series=[Series("", curve(backlog, 0, 240))],
        notes=[Note("the burst ends", (BURST_SECONDS, backlog(BURST_SECONDS)))],
    )
