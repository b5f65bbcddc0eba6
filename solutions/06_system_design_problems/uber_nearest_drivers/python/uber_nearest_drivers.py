from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Container
from dataclasses import dataclass, field
from itertools import count

from driver_grid import COLUMNS, Grid, Place, cell_of, meters, nearest_possible, ring

BASE32 = "0123456789bcdefghjkmnpqrstuvwxyz"
BITS_PER_CHARACTER = 5
REACH = 3_000  # The search radius in meters.
STALE = 30  # Seconds until a reported location is too old to use.
HOLD = 15  # Seconds for which an offer stays open.


def geohash(place: Place, length: int) -> str:
    """Returns a geohash of `length` characters. `length` is between 0 and 12."""
    values = [place.lon, place.lat]
    ranges = [(-180.0, 180.0), (-90.0, 90.0)]

    # Each bit halves one range, alternating between longitude and latitude.
    bits = ""
    for i in range(BITS_PER_CHARACTER * length):
        axis = i % 2
        low, high = ranges[axis]
        middle = (low + high) / 2
        is_upper = values[axis] >= middle
        ranges[axis] = (middle, high) if is_upper else (low, middle)
        bits += "1" if is_upper else "0"

    starts = range(0, len(bits), BITS_PER_CHARACTER)
    digits = [int(bits[start : start + BITS_PER_CHARACTER], 2) for start in starts]
    return "".join(BASE32[digit] for digit in digits)


@dataclass
class Trip:
    offered_to: list[int] = field(default_factory=list)  # Only the last offer can be open.
    expires: float = float("-inf")
    accepted: bool = False


class Dispatch:
    def __init__(self, grid: Grid, clock: Callable[[], float]) -> None:
        self.grid = grid
        self.clock = clock
        self.places: dict[int, Place] = {}
        self.reported_at: dict[int, float] = {}
        self.held_until: dict[int, float] = {}
        self.driving: set[int] = set()
        self.trips: defaultdict[int, Trip] = defaultdict(Trip)

    def update(self, driver: int, place: Place) -> None:
        if driver in self.places:
            self.grid.remove(cell_of(self.places[driver]), driver)
        self.grid.insert(cell_of(place), driver)
        self.places[driver] = place
        self.reported_at[driver] = self.clock()

    def nearest(self, place: Place, k: int) -> list[tuple[int, int]]:
        """Returns (driver, distance in meters) pairs. `k` is at least 1."""
        return self._search(place, k, skip=())

    def offer(self, trip: int, place: Place) -> int | None:
        state = self.trips[trip]
        if state.accepted or self.clock() < state.expires:
            return None

        found = self._search(place, 1, skip=state.offered_to)
        if not found:
            return None

        # The hold keeps other trips from getting this driver. It is a deadline, so an unanswered
        # offer expires without any cleanup.
        driver, _ = found[0]
        state.offered_to.append(driver)
        state.expires = self.clock() + HOLD
        self.held_until[driver] = state.expires
        return driver

    def accept(self, trip: int, driver: int) -> bool:
        if not self._end_offer(trip, driver):
            return False
        self.trips[trip].accepted = True
        self.driving.add(driver)
        return True

    def decline(self, trip: int, driver: int) -> None:
        self._end_offer(trip, driver)

    def finish(self, driver: int) -> None:
        self.driving.discard(driver)

    def _end_offer(self, trip: int, driver: int) -> bool:
        """Ends the driver's open offer for this trip. Returns False if there is none."""
        now = self.clock()
        state = self.trips.get(trip)
        if state is None or now >= state.expires or state.offered_to[-1] != driver:
            return False

        state.expires = now
        self.held_until[driver] = now
        return True

    def _is_available(self, driver: int) -> bool:
        now = self.clock()
        is_busy = driver in self.driving or now < self.held_until.get(driver, now)
        return not is_busy and now - self.reported_at[driver] < STALE

    def _search(self, place: Place, k: int, skip: Container[int]) -> list[tuple[int, int]]:
        best: list[tuple[int, int]] = []  # (distance, driver), nearest first.
        for radius in count():
            # Finding k drivers isn't enough, because one in the next ring can be closer than one in
            # a corner of this ring. Stop only when the ring can't even tie the k-th best.
            to_beat = best[-1][0] if len(best) == k else REACH
            if nearest_possible(place, radius) > to_beat:
                break

            for x, y in ring(cell_of(place), radius):
                # The columns wrap around at the antimeridian.
                cell = (x % COLUMNS, y)
                for driver in self.grid.drivers_in(cell):
                    if driver in skip or not self._is_available(driver):
                        continue
                    distance = meters(place, self.places[driver])
                    if distance <= REACH:
                        best.append((distance, driver))
            best = sorted(best)[:k]

        return [(driver, distance) for distance, driver in best]
