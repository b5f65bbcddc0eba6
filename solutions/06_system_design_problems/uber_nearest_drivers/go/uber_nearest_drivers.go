package dispatch

import (
	"cmp"
	"slices"
	"time"
)

const (
	Base32 = "0123456789bcdefghjkmnpqrstuvwxyz"
	Reach  = 3_000 // The search radius in meters.
	Stale  = 30 * time.Second
	Hold   = 15 * time.Second
)

// Geohash returns a geohash of 0 to 12 characters.
//
// It alternately bisects the ranges of longitude (-180 to 180) and latitude (-90 to 90), starting with
// longitude. The upper half, which includes the midpoint, is a 1 bit. Each group of five bits, most
// significant bit first, selects a character from Base32.
func Geohash(place Place, length int) string {
	const bitsPerCharacter = 5

	current := axis{value: place.Lon, low: -180, high: 180}
	next := axis{value: place.Lat, low: -90, high: 90}

	hash := make([]byte, length)
	for i := range hash {
		digit := 0
		for range bitsPerCharacter {
			digit = digit<<1 | current.bisect()
			current, next = next, current
		}
		hash[i] = Base32[digit]
	}
	return string(hash)
}

// An axis is a coordinate and the range that it has been narrowed down to.
type axis struct{ value, low, high float64 }

// bisect keeps the half that contains the value. It returns 1 for the upper half and 0 for the lower.
func (a *axis) bisect() int {
	middle := (a.low + a.high) / 2
	if a.value >= middle {
		a.low = middle
		return 1
	}

	a.high = middle
	return 0
}

// A Match is a driver and their distance from the rider.
type Match struct{ Driver, Meters int }

type Dispatcher struct {
	grid    Grid
	now     func() time.Time
	drivers map[int]*driverState
	trips   map[int]*tripState
}

type driverState struct {
	place      Place
	reportedAt time.Time
	heldUntil  time.Time
	driving    bool
}

func (s *driverState) available(now time.Time) bool {
	return !s.driving && !now.Before(s.heldUntil) && now.Sub(s.reportedAt) < Stale
}

type tripState struct {
	offeredTo []int // Only the last offer can be open.
	expires   time.Time
	accepted  bool
}

// New takes an empty grid, and a clock that never goes backward.
func New(grid Grid, now func() time.Time) *Dispatcher {
	return &Dispatcher{grid: grid, now: now, drivers: map[int]*driverState{}, trips: map[int]*tripState{}}
}

// Update records the location of a new or known driver.
func (d *Dispatcher) Update(driver int, place Place) {
	state, known := d.drivers[driver]
	if known {
		d.grid.Remove(CellOf(state.place), driver)
	} else {
		state = &driverState{}
		d.drivers[driver] = state
	}

	state.place, state.reportedAt = place, d.now()
	d.grid.Insert(CellOf(place), driver)
}

// Nearest returns the nearest driver first, and ties go to the lower driver ID. k is from 1 to 1,000.
func (d *Dispatcher) Nearest(place Place, k int) []Match {
	return d.search(place, k, nil)
}

// Offer returns the driver who gets the offer, and breaks ties as Nearest does. It returns false if no
// driver qualifies, or if the trip has an open offer or was ever accepted.
func (d *Dispatcher) Offer(trip int, place Place) (driver int, ok bool) {
	if d.trips[trip] == nil {
		d.trips[trip] = &tripState{}
	}
	state := d.trips[trip]
	if state.accepted || d.now().Before(state.expires) {
		return 0, false
	}

	found := d.search(place, 1, state.offeredTo)
	if len(found) == 0 {
		return 0, false
	}

	driver = found[0].Driver
	state.offeredTo = append(state.offeredTo, driver)
	state.expires = d.now().Add(Hold)

	// Hold the driver, so that no other trip gets them. The hold expires without any cleanup.
	d.drivers[driver].heldUntil = state.expires
	return driver, true
}

// Accept ends the offer and returns true if this driver has an open offer for this trip. Otherwise, even
// for an unknown driver or trip, it changes nothing.
func (d *Dispatcher) Accept(trip, driver int) bool {
	if !d.endOffer(trip, driver) {
		return false
	}

	d.trips[trip].accepted = true
	d.drivers[driver].driving = true
	return true
}

// Decline ends the offer if this driver has an open offer for this trip. Otherwise, it changes nothing.
func (d *Dispatcher) Decline(trip, driver int) {
	d.endOffer(trip, driver)
}

// Finish ends the driver's trip. It changes nothing if the driver is unknown or isn't on one.
func (d *Dispatcher) Finish(driver int) {
	if state, known := d.drivers[driver]; known {
		state.driving = false
	}
}

// endOffer reports whether the driver had an open offer for this trip.
func (d *Dispatcher) endOffer(trip, driver int) bool {
	now := d.now()
	state := d.trips[trip]
	hasOpenOffer := state != nil && now.Before(state.expires)
	if !hasOpenOffer || state.offeredTo[len(state.offeredTo)-1] != driver {
		return false
	}

	state.expires = now
	d.drivers[driver].heldUntil = now
	return true
}

// search returns the k nearest available drivers who aren't in skip, scanning outward ring by ring.
func (d *Dispatcher) search(place Place, k int, skip []int) []Match {
	var best []Match
	now := d.now()
	radius := Reach

	for r := 0; NearestPossible(place, r) <= radius; r++ {
		for _, cell := range Ring(CellOf(place), r) {
			// Wrap around at the 180th meridian. Adding Columns keeps the remainder from being negative.
			cell.Column = (cell.Column + Columns) % Columns
			for _, driver := range d.grid.DriversIn(cell) {
				state := d.drivers[driver]
				if !state.available(now) || slices.Contains(skip, driver) {
					continue
				}
				if distance := Meters(place, state.place); distance <= radius {
					best = append(best, Match{Driver: driver, Meters: distance})
				}
			}
		}

		slices.SortFunc(best, func(a, b Match) int {
			return cmp.Or(cmp.Compare(a.Meters, b.Meters), cmp.Compare(a.Driver, b.Driver))
		})
		if len(best) >= k {
			// Having k drivers doesn't end the search, because the next ring may hold a closer one. It
			// only shrinks the radius.
			best = best[:k]
			radius = best[k-1].Meters
		}
	}
	return best
}
