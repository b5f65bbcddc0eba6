// # Uber: nearest-driver search and dispatch
//
// Drivers report their locations every few seconds. Implement a `Dispatcher` that finds the nearest
// available drivers, and offers each trip to one driver at a time. It handles one call at a time. The grid
// and the geometry helpers are in `grid.go`.
//
// 1. A driver is available unless they have an open offer, are on a trip, or haven't reported a location
//    for `Stale` or longer.
// 2. `Update` keeps a driver, even a busy one, in exactly one cell of the grid.
// 3. `Nearest` returns up to `k` of the nearest available drivers that are at most `Reach` away, as
//    measured by `Meters`.
// 4. A search finds drivers only by looking them up in the grid, ring by ring.
// 5. A search stops when `NearestPossible` shows that no further ring can change the result.
// 6. The grid wraps around, so its last column is adjacent to its first.
// 7. `Offer` picks the nearest available driver within `Reach` who has never been offered this trip.
// 8. An offer stays open for `Hold`, so an offer made at second 0 has expired at second 15.
// 9. A driver who accepts an open offer is on the trip until `Finish`.
//
// The comments in the code specify the rest, including `Geohash`, which names an area with a string.
//
// Example: driver 2 is closer than driver 1. At second 0, trip 1 is offered to driver 2. At second 3, trip
// 2 is offered to driver 1. At second 15, driver 2 is available again and can't accept trip 1.
//
// How it's tested: the tests check known geohashes. They search among 1,000 drivers at the equator, at
// high latitudes and on the 180th meridian, and compare the results with a full scan. A search may visit
// one ring more than necessary. Random dispatch calls are compared with a model. Driver and trip IDs start
// at 0.

package dispatch

import "time"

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
	panic("step 1: bisect five times per character")
}

// A Match is a driver and their distance from the rider.
type Match struct{ Driver, Meters int }

type Dispatcher struct {
	// What state do you need for each driver and each trip?
}

// New takes an empty grid, and a clock that never goes backward.
func New(grid Grid, now func() time.Time) *Dispatcher {
	panic("step 2: set up the state")
}

// Update records the location of a new or known driver.
func (d *Dispatcher) Update(driver int, place Place) {
	panic("step 3: record the location and move the driver in the grid")
}

// Nearest returns the nearest driver first, and ties go to the lower driver ID. k is from 1 to 1,000.
func (d *Dispatcher) Nearest(place Place, k int) []Match {
	panic("step 4: search ring by ring")
}

// Offer returns the driver who gets the offer, and breaks ties as Nearest does. It returns false if no
// driver qualifies, or if the trip has an open offer or was ever accepted.
func (d *Dispatcher) Offer(trip int, place Place) (driver int, ok bool) {
	panic("step 5: hold the nearest driver who wasn't offered this trip")
}

// Accept ends the offer and returns true if this driver has an open offer for this trip. Otherwise, even
// for an unknown driver or trip, it changes nothing.
func (d *Dispatcher) Accept(trip, driver int) bool {
	panic("step 6: turn an open offer into a trip")
}

// Decline ends the offer if this driver has an open offer for this trip. Otherwise, it changes nothing.
func (d *Dispatcher) Decline(trip, driver int) {
	panic("step 7: end an open offer")
}

// Finish ends the driver's trip. It changes nothing if the driver is unknown or isn't on one.
func (d *Dispatcher) Finish(driver int) {
	panic("step 8: free a driver who is on a trip")
}
