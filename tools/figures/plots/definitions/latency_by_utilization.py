"""The mean response time of an M/M/1 queue with a service time of 10 ms."""

from chart import Axis, Note, Plot, Series, curve


def response_time(utilization: float) -> float:
    return 10 / (1 - utilization / 100)


def plot() -> Plot:
    return Plot(
        x=Axis("Utilization", [0, 25, 50, 75, 100], unit="%"),
        y=Axis("Mean response time (ms)", [0, 50, 100, 150, 200]),
        series=[Series("", curve(response_time, 0, 95))],
        notes=[
            Note(f"{response_time(x):.0f} ms at {x}%", (x, response_time(x)), "left")
            for x in (50, 90, 95)
        ],
    )
