"""Describes a plot, and renders it as SVG for the book and as text for the terminal."""

import math
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from html import escape
from itertools import pairwise
from typing import Literal

Point = tuple[float, float]

# At this width, labels are still 11 pixels high on a phone.
WIDTH, HEIGHT = 460, 290
CHAR_WIDTH = 9
COLUMNS, ROWS = 60, 12
MARKS = "*o#x"


@dataclass(frozen=True)
class Axis:
    """An axis that runs from its first tick to its last."""

    title: str
    ticks: Sequence[float]
    unit: str = ""
    log: bool = False

    def share(self, value: float) -> float:
        """Returns the position of a value, from 0 at the first tick to 1 at the last."""
        scale: Callable[[float], float] = math.log if self.log else float
        low, high = scale(self.ticks[0]), scale(self.ticks[-1])
        return round((scale(value) - low) / (high - low), 9)

    def label(self, tick: float) -> str:
        return f"{tick:,.10g}{self.unit}"


@dataclass(frozen=True)
class Series:
    """A line, a scatter plot or bars. The name appears in the legend, unless it is empty."""

    name: str
    points: Sequence[Point]
    style: Literal["line", "dashed", "dots", "bars"] = "line"


@dataclass(frozen=True)
class Note:
    """A label to the left or right of a point."""

    text: str
    at: Point
    side: Literal["left", "right"] = "right"


@dataclass(frozen=True)
class Plot:
    """A plot with up to four series. Points outside the axes are left out."""

    x: Axis
    y: Axis
    series: Sequence[Series]
    notes: Sequence[Note] = ()

    def shares(self, points: Sequence[Point]) -> list[Point]:
        shares = [(self.x.share(x), self.y.share(y)) for x, y in points]
        return [(x, y) for x, y in shares if 0 <= x <= 1 and 0 <= y <= 1]


def curve(formula: Callable[[float], float], low: float, high: float) -> list[Point]:
    """Samples a formula at evenly spaced points."""
    xs = (low + (high - low) * step / 120 for step in range(121))
    return [(x, formula(x)) for x in xs]


def svg(plot: Plot) -> str:
    """Renders the plot with the classes of the book's style sheet."""
    left = CHAR_WIDTH * max(len(plot.y.label(tick)) for tick in plot.y.ticks) + 12
    right = WIDTH - CHAR_WIDTH * len(plot.x.label(plot.x.ticks[-1])) / 2 - 4
    top, bottom = 36, HEIGHT - 48
    parts = []

    def place(x: float, y: float) -> Point:
        return round(left + x * (right - left), 1), round(bottom - y * (bottom - top), 1)

    def label(text: str, x: float, y: float, anchor: str = "start") -> None:
        parts.append(f'<text x="{x:g}" y="{y:g}" text-anchor="{anchor}">{escape(text)}</text>')

    def path(classes: str, data: str) -> None:
        parts.append(f'<path class="{classes}" d="{data}"></path>')

    def draw(index: int, style: str, points: list[Point], base: float) -> None:
        classes = f"series series-{index + 1} {style}"
        if style == "bars":
            gaps = [b[0] - a[0] for a, b in pairwise(points)]
            width = round(0.8 * min(gaps, default=20), 1)
            bars = (f"M{x - width / 2:g} {base:g}V{y:g}h{width:g}V{base:g}Z" for x, y in points)
            path(classes, "".join(bars))
        elif style == "dots":
            path(classes, "".join(f"M{x:g} {y:g}h0" for x, y in points))
        else:
            path(classes, "M" + "L".join(f"{x:g} {y:g}" for x, y in points))

    label(plot.y.title, 2, 16)
    label(plot.x.title, (left + right) / 2, HEIGHT - 6, "middle")
    for tick in plot.y.ticks:
        _, y = place(0, plot.y.share(tick))
        path("grid", f"M{left} {y:g}H{right:g}")
        label(plot.y.label(tick), left - 8, y + 5, "end")
    for tick in plot.x.ticks:
        x, _ = place(plot.x.share(tick), 0)
        path("line", f"M{x:g} {bottom}v5")
        label(plot.x.label(tick), x, bottom + 21, "middle")
    path("line", f"M{left} {top}V{bottom}H{right:g}")
    height = HEIGHT
    for index, series in enumerate(plot.series):
        draw(index, series.style, [place(*at) for at in plot.shares(series.points)], bottom)
        if series.name:
            height += 22
            sample: list[Point] = [(left + step, height - 11) for step in (0, 12, 24)]
            draw(index, series.style, sample, height - 4)
            label(series.name, left + 36, height - 6)
    for note in plot.notes:
        x, y = place(plot.x.share(note.at[0]), plot.y.share(note.at[1]))
        path("marker", f"M{x:g} {y:g}h0")
        if note.side == "left":
            label(note.text, x - 8, y - 6, "end")
        else:
            label(note.text, x + 8, y - 6)
    size = f'width="{WIDTH}" height="{height}" viewBox="0 0 {WIDTH} {height}"'
    return "\n".join([f'<svg class="plot" {size}>', *parts, "</svg>\n"])


def text(plot: Plot) -> str:
    """Renders the plot in ASCII."""
    grid = [[" "] * (COLUMNS + 1) for _ in range(ROWS + 1)]

    def cell(x: float, y: float) -> tuple[int, int]:
        return ROWS - round(y * ROWS), round(x * COLUMNS)

    for index, series in enumerate(plot.series):
        points = plot.shares(series.points)
        if series.style == "bars":
            points = [(x, y * step / ROWS) for x, y in points for step in range(ROWS + 1)]
        elif series.style != "dots":
            steps = [step / COLUMNS for step in range(COLUMNS + 1)]
            points = [
                (x + (x2 - x) * step, y + (y2 - y) * step)
                for (x, y), (x2, y2) in pairwise(points)
                for step in steps
            ]
        for point in points:
            row, column = cell(*point)
            grid[row][column] = MARKS[index]
    for note in plot.notes:
        row, column = cell(plot.x.share(note.at[0]), plot.y.share(note.at[1]))
        grid[row][column] = "@"
        start = column - len(note.text) - 1 if note.side == "left" else column + 2
        if start < 0 or start + len(note.text) > COLUMNS + 1:
            raise ValueError(f"the note {note.text!r} doesn't fit; shorten it or change its side")
        # A note moves up by one row if it would cover or touch a series.
        nearby = grid[row][max(start - 1, 0) : start + len(note.text) + 1]
        if row > 0 and "".join(nearby).strip():
            row -= 1
        grid[row][start : start + len(note.text)] = note.text

    labels = {cell(0, plot.y.share(tick))[0]: plot.y.label(tick) for tick in plot.y.ticks}
    margin = max(map(len, labels.values()))
    lines = [plot.y.title]
    lines += [f"{labels.get(row, ''):>{margin}} |{''.join(grid[row])}" for row in range(ROWS + 1)]
    axis, ticks = ["-"] * (COLUMNS + 1), ""
    for tick in plot.x.ticks:
        column, name = cell(plot.x.share(tick), 0)[1], plot.x.label(tick)
        axis[column] = "+"
        ticks = f"{ticks} ".ljust(margin + 2 + column - len(name) // 2) + name
    indent = " " * (margin + 1)
    lines += [f"{indent}+{''.join(axis)}", ticks, indent + plot.x.title.center(COLUMNS)]
    lines += [f"{indent}{MARKS[i]} {each.name}" for i, each in enumerate(plot.series) if each.name]
    return "".join(f"{line.rstrip()}\n" for line in lines)
