"""An error budget at a burn rate of 0.3, with one outage that lasts 13 minutes on day 18."""

from chart import Axis, Note, Plot, Series

DAYS = 30
ALLOWED_ERROR_RATE = 0.001
NORMAL_BURN_RATE = 0.3
OUTAGE_START = 18
OUTAGE_DAYS = 13 / (24 * 60)


def budget_left(day: float) -> float:
    down = min(max(day - OUTAGE_START, 0), OUTAGE_DAYS)
    return 100 * (1 - (day * NORMAL_BURN_RATE + down / ALLOWED_ERROR_RATE) / DAYS)


def plot() -> Plot:
    outage_end = OUTAGE_START + OUTAGE_DAYS
    days = (0, OUTAGE_START, outage_end, DAYS)
    return Plot(
        x=Axis("Day", [0, 10, 20, DAYS]),
        y=Axis("Error budget left", [0, 25, 50, 75, 100], unit="%"),
        series=[Series("", [(day, budget_left(day)) for day in days])],
        notes=[Note("a 13-minute outage", (outage_end, budget_left(outage_end)), "left")],
    )
