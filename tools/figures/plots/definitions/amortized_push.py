"""The values that each push moves in a dynamic array that doubles when it is full."""

from itertools import accumulate

from chart import Axis, Plot, Series


def moves(push: int) -> int:
    length = push - 1
    return length if length.bit_count() == 1 else 0


def plot() -> Plot:
    pushes = range(1, 40)
    totals = accumulate(map(moves, pushes))
    return Plot(
        x=Axis("Push number", [0, 10, 20, 30, 40]),
        y=Axis("Values moved", [0, 8, 16, 24, 32]),
        series=[
            Series("this push", [(n, moves(n)) for n in pushes if moves(n)], "bars"),
            Series("average so far", [(n, total / n) for n, total in enumerate(totals, 1)]),
        ],
    )
