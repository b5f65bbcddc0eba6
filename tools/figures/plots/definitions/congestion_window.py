"""The congestion window of a TCP Reno sender that loses a packet whenever it fills the path."""

from chart import Axis, Note, Plot, Point, Series

PATH_CAPACITY = 32


def windows() -> list[Point]:
    window, threshold = 1, PATH_CAPACITY
    points: list[Point] = []
    for round_trip in range(51):
        points.append((round_trip, window))
        if window >= PATH_CAPACITY:
            window = threshold = window // 2
        elif window < threshold:
            window *= 2
        else:
            window += 1
    return points


def plot() -> Plot:
    points = windows()
    return Plot(
        x=Axis("Round trips", [0, 10, 20, 30, 40, 50]),
        y=Axis("Congestion window (packets)", [0, 16, 32, 48]),
        series=[Series("", points)],
        notes=[Note("loss", at) for at in points if at[1] >= PATH_CAPACITY],
    )
