"""The size of a heap that is collected whenever it reaches twice its live data."""

from chart import Axis, Plot, Point, Series

LIVE_MB = 200
ALLOCATED_MB_PER_SECOND = 20
SECONDS = 60


def heap(leaked_mb_per_second: float) -> list[Point]:
    points: list[Point] = []
    second = 0.0
    while second < SECONDS:
        live = LIVE_MB + leaked_mb_per_second * second
        duration = min(live / ALLOCATED_MB_PER_SECOND, SECONDS - second)
        points += [(second, live), (second + duration, live + duration * ALLOCATED_MB_PER_SECOND)]
        second += duration
    return points


def plot() -> Plot:
    return Plot(
        x=Axis("Seconds", [0, 20, 40, SECONDS]),
        y=Axis("Heap size (MB)", [0, 300, 600, 900, 1200]),
        series=[Series("Healthy", heap(0)), Series("Leaking", heap(10), "dashed")],
    )
