"""Orders per minute, counted by a consumer that is down from minute 5 until minute 15."""

from collections import Counter

from chart import Axis, Plot, Series

MINUTES = range(21)
OUTAGE = range(5, 15)
ORDERS_PER_MINUTE = 100


def plot() -> Plot:
    processed = Counter(OUTAGE.stop if minute in OUTAGE else minute for minute in MINUTES)
    by_processing_time = [(minute, processed[minute] * ORDERS_PER_MINUTE) for minute in MINUTES]
    return Plot(
        x=Axis("Minute", [0, 5, 10, 15, 20]),
        y=Axis("Orders counted", [0, 400, 800, 1200]),
        series=[
            Series("By processing time", by_processing_time),
            Series("By event time", [(minute, ORDERS_PER_MINUTE) for minute in MINUTES], "dashed"),
        ],
    )
