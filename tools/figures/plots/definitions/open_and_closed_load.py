"""The request rate of an open and a closed load test as the service slows down."""

from chart import Axis, Plot, Series, curve

USERS = 100


def closed_rate(milliseconds: float) -> float:
    return USERS * 1000 / milliseconds


def plot() -> Plot:
    return Plot(
        x=Axis("Response time (ms)", [0, 100, 200, 300, 400, 500]),
        y=Axis("Requests sent per second", [0, 500, 1000, 1500, 2000]),
        series=[
            Series("open model", curve(lambda _: closed_rate(50), 50, 500)),
            Series("closed model", curve(closed_rate, 50, 500), "dashed"),
        ],
    )
