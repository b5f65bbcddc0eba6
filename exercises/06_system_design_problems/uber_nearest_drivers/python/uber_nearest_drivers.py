"""Uber: nearest-driver search and dispatch

Drivers report their locations every few seconds. Find the nearest available drivers, and offer each
trip to one driver at a time. The grid and the geometry helpers are in `driver_grid.py`. `clock`
returns the time in seconds and never decreases.

1. A driver is available unless they have an open offer, are on a trip, or haven't reported a
   location for `STALE` seconds or more.
2. `update` keeps a driver, even a busy one, in exactly one cell of `grid`.
3. `nearest` returns up to `k` of the nearest available drivers that are at most `REACH` away.
4. A search looks up drivers in `grid` ring by ring, measuring distances with `meters`.
5. A search stops when `nearest_possible` shows that no further ring can change the result.
6. The grid wraps around, so its last column is adjacent to its first.
7. `offer` picks the nearest available driver within `REACH` who has never been offered this trip.
8. An offer stays open for `HOLD` seconds, so an offer made at time 0 has expired at time 15.
9. A driver who accepts an open offer is on the trip until `finish`.

The docstrings in the code specify the rest.

Example: driver 2 is closer than driver 1. At time 0, trip 1 is offered to driver 2. At time 3,
trip 2 is offered to driver 1. At time 15, driver 2 is available again and can't accept trip 1.

How it's tested: the tests check known geohashes. They search among 1,000 drivers at the equator, at
70 degrees north and on the 180th meridian, and compare the results with a full scan. A search may
visit one ring more than necessary and calculate 500 distances. Random dispatch calls are compared
with a simple model. Driver and trip IDs start at 0.
"""

from __future__ import annotations

from collections.abc import Callable

from driver_grid import COLUMNS, Grid, Place, cell_of, meters, nearest_possible, ring  # noqa: F401

BASE32 = "0123456789bcdefghjkmnpqrstuvwxyz"
REACH = 3_000  # The search radius in meters.
STALE = 30
HOLD = 15


def geohash(place: Place, length: int) -> str:
    """Returns a geohash of `length` characters. `length` is between 0 and 12.

    Alternately bisects the longitude and latitude ranges, starting with longitude. A value exactly
    at the midpoint belongs to the upper half. Each group of five bits, most significant bit first,
    selects a character from `BASE32`.
    """
    raise NotImplementedError("step 1: bisect five times per character")


class Dispatch:
    def __init__(self, grid: Grid, clock: Callable[[], float]) -> None:
        self.grid = grid
        self.clock = clock
        # What state do you need for each driver and each trip?

    def update(self, driver: int, place: Place) -> None:
        raise NotImplementedError("step 2: record the location and move the driver in the grid")

    def nearest(self, place: Place, k: int) -> list[tuple[int, int]]:
        """Returns (driver, distance in meters) pairs. `k` is at least 1.

        The nearest driver comes first, and ties go to the lower driver ID.
        """
        raise NotImplementedError("step 3: search ring by ring")

    def offer(self, trip: int, place: Place) -> int | None:
        """Returns the driver who gets the offer.

        Returns None if no driver qualifies, or if the trip has an open offer or was ever accepted.
        """
        raise NotImplementedError("step 4: hold the nearest driver who wasn't offered this trip")

    def accept(self, trip: int, driver: int) -> bool:
        """If this driver has an open offer for this trip, ends the offer and returns True.

        Otherwise, even for an unknown driver or trip, changes nothing and returns False.
        """
        raise NotImplementedError("step 5: turn an open offer into a trip")

    def decline(self, trip: int, driver: int) -> None:
        """If this driver has an open offer for this trip, ends the offer.

        Otherwise, even for an unknown driver or trip, changes nothing.
        """
        raise NotImplementedError("step 6: end an open offer")

    def finish(self, driver: int) -> None:
        """Ends the driver's trip. Changes nothing if the driver is unknown or isn't on one."""
        raise NotImplementedError("step 7: free a driver who is on a trip")
