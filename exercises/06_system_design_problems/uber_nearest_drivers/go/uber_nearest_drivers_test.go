package dispatch_test

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	. "exercises/06_system_design_problems/uber_nearest_drivers/go"
	"kit/check"
)

func TestGeohashMatchesKnownValues(t *testing.T) {
	checkHash := func(place Place, hash string) {
		what := fmt.Sprintf("Geohash(%+v, %d)", place, len(hash))
		defer check.ReportPanic(t, what)
		check.Equal(t, what, Geohash(place, len(hash)), hash)
	}
	for _, known := range []struct {
		lat, lon float64
		hash     string
	}{
		{42.6, -5.6, "ezs42"}, {57.64911, 10.40744, "u4pruydqqvj"}, {-25.382708, -49.265506, "6gkzwgjzn820"},
		{0, 0, "s00000000000"}, {-90, -180, "000000000000"}, {90, 180, "zzzzzzzzzzzz"},
	} {
		for length := range len(known.hash) + 1 {
			checkHash(Place{Lat: known.lat, Lon: known.lon}, known.hash[:length])
		}
	}
}

func TestUpdateKeepsADriverInOneCell(t *testing.T) {
	twoDrivers(t).update(1, 210, 0).update(1, 2000, 0).update(1, 2000, 2000).update(1, 200, 0)
	newCity(t, 0.005, 0.005).update(0, 0, 0).update(0, 0, 2000)
}

func TestSearchFindsANearerDriverInTheNextCell(t *testing.T) {
	newCity(t, 10.009, 20.005).nearest(1).update(1, -800, 0).update(2, 200, 0).nearest(1).nearest(5)
}

func TestSearchIncludesTheReachAndBreaksTiesByID(t *testing.T) {
	twoDrivers(t).update(3, 3000, 0).update(4, 3001, 0).update(0, -100, 0).nearest(9).nearest(1)
	// Both drivers are 0 meters away, on different sides of a cell's edge.
	newCity(t, 10.005, 20.000001).update(2, 0, 0).update(1, 0, -0.3).nearest(1)
}

func TestSearchSkipsStaleDrivers(t *testing.T) {
	c := twoDrivers(t).wait(30*time.Second-1).nearest(2).update(1, 200, 0).wait(1).nearest(1)
	c.update(2, 100, 0).nearest(2)
}

func TestSearchCrossesThe180thMeridianBothWays(t *testing.T) {
	for _, lon := range []float64{179.999, -179.999, 180} {
		c := newCity(t, 0, lon).update(1, 90, 500).update(2, 90, -600)
		c.update(3, 90, 2500).update(4, 90, -2600).nearest(4)
	}
}

func TestSearchFindsDriversOnlyThroughTheGrid(t *testing.T) {
	twoDrivers(t).hide(2).nearest(2)
}

func TestSearchMatchesAFullScan(t *testing.T) {
	for rng, size := range check.Cases(60, 10) {
		c := newCity(t, check.Pick(rng, 0.003, 70.008, -79.001), check.Pick(rng, 0.002, 179.996, -179.993))
		for _, driver := range rng.Perm(size * size * size) {
			c.update(driver, float64(rng.IntN(8000)-4000), float64(rng.IntN(8000)-4000))
		}
		c.nearest(1).nearest(3).nearest(20).nearest(1000)
	}
}

func TestAnOfferHoldsTheDriverFor15Seconds(t *testing.T) {
	twoDrivers(t).offer(1).offer(1).wait(3*time.Second).offer(2).wait(12*time.Second).nearest(2).accept(1, 2)
	twoDrivers(t).offer(1).update(2, 900, 0).finish(2).wait(15*time.Second-1).nearest(2).accept(1, 2)
}

func TestATripIsOfferedToEachDriverOnce(t *testing.T) {
	c := newCity(t, 70.005, 20.005)
	for _, drivers := range []int{3, 120} {
		for driver := range drivers {
			c.update(driver, float64(20*driver), 0)
		}
		for driver := range drivers + 1 {
			c.offer(drivers).decline(drivers, driver)
		}
	}
	twoDrivers(t).offer(1).wait(15*time.Second).offer(1).offer(2).decline(1, 2).nearest(2)
}

func TestAnOfferFindsDriversOnlyThroughTheGrid(t *testing.T) {
	twoDrivers(t).hide(2).offer(1)
}

func TestADriverIsOnTheTripUntilFinish(t *testing.T) {
	c := twoDrivers(t).offer(1).accept(1, 1).accept(1, 2).accept(1, 2).decline(1, 2).wait(48 * time.Hour)
	c.update(1, 200, 0).update(2, 2000, 0).nearest(2).finish(2).nearest(2).offer(1)
	twoDrivers(t).accept(0, 0).decline(0, 0).finish(0).offer(0).accept(0, 2).finish(2).nearest(3)
}

func TestDispatchMatchesTheModel(t *testing.T) {
	for rng, size := range check.Cases(500, 60) {
		c := twoDrivers(t)
		for range size {
			trip, driver := rng.IntN(4), rng.IntN(4)
			if len(c.offers) > 0 && rng.IntN(2) == 0 {
				o := check.Pick(rng, c.offers...)
				trip, driver = o.trip, o.driver
			}
			switch rng.IntN(9) {
			case 0, 1:
				c.update(driver, check.Pick[float64](rng, 100, -100, 1500, 3000, 3001), 0)
			case 2, 3:
				c.offer(trip)
			case 4, 5:
				check.Pick(rng, c.accept, c.decline)(trip, driver)
			case 6:
				c.finish(driver)
			case 7:
				c.wait(check.Pick(rng, 7500*time.Millisecond, 15*time.Second))
			case 8:
				c.nearest(1 + rng.IntN(4))
			}
		}
	}
}

type fakeGrid struct {
	cells            map[Cell][]int
	entries, lookups int
}

func (g *fakeGrid) Insert(cell Cell, driver int) {
	if !slices.Contains(g.cells[cell], driver) {
		g.cells[cell] = append(g.cells[cell], driver)
		g.entries++
	}
}

func (g *fakeGrid) Remove(cell Cell, driver int) {
	if i := slices.Index(g.cells[cell], driver); i >= 0 {
		g.cells[cell] = slices.Delete(g.cells[cell], i, i+1)
		g.entries--
	}
}

func (g *fakeGrid) DriversIn(cell Cell) []int {
	if g.lookups++; g.lookups > 100_000 {
		panic("the search has visited 100,000 cells, so check its stopping condition (rule 5)")
	}
	return slices.Clone(g.cells[cell])
}

type offer struct {
	trip, driver int
	until        time.Duration
	accepted     bool
}

// A city compares a dispatcher with a model that scans every driver.
type city struct {
	t        *testing.T
	d        *Dispatcher
	grid     fakeGrid
	rider    Place
	now      time.Duration
	places   map[int]Place
	reported map[int]time.Duration
	driving  map[int]bool
	offers   []*offer
	history  check.History
}

func newCity(t *testing.T, lat, lon float64) *city {
	c := &city{t: t, rider: Place{Lat: lat, Lon: lon}, grid: fakeGrid{cells: map[Cell][]int{}}}
	c.places, c.reported, c.driving = map[int]Place{}, map[int]time.Duration{}, map[int]bool{}
	c.history.Add("the rider is at %+v", c.rider)
	c.d = New(&c.grid, func() time.Time { return time.Unix(1_750_000_000, 4e8).Add(c.now) })
	return c
}

func (c *city) wait(d time.Duration) *city {
	c.history.Add("%v pass", d)
	c.now += d
	return c
}

// update puts a driver that many meters north and east of the rider.
func (c *city) update(driver int, north, east float64) *city {
	defer c.history.ReportPanic(c.t)
	const metersPerDegree = 6_371_000 * math.Pi / 180
	// The extra half meter keeps distances clear of rounding errors.
	lat := c.rider.Lat + (north+math.Copysign(0.5, north))/metersPerDegree
	lon := c.rider.Lon + east/metersPerDegree/math.Cos(c.rider.Lat*math.Pi/180)
	place := Place{Lat: lat, Lon: math.Remainder(lon, 360)}
	what := c.history.Add("Update(%d, %v m north and %v m east)", driver, north, east)
	c.d.Update(driver, place)
	c.places[driver], c.reported[driver] = place, c.now
	listed := slices.Contains(c.grid.cells[CellOf(place)], driver)
	check.Equal(c.t, "whether the driver is in the right cell after "+what, listed, true)
	check.AtMost(c.t, "entries in the grid (one per driver) after "+what, c.grid.entries, len(c.places))
	return c
}

// scan returns the best matches for a trip, and the number of cells that a search may visit.
func (c *city) scan(k, trip int) (matches []Match, cells int) {
	for driver, place := range c.places {
		excluded := c.driving[driver] || slices.ContainsFunc(c.offers, func(o *offer) bool {
			return o.driver == driver && (c.now < o.until || o.trip == trip)
		})
		if m := Meters(c.rider, place); m <= 3000 && !excluded && c.now-c.reported[driver] < 30*time.Second {
			matches = append(matches, Match{Driver: driver, Meters: m})
		}
	}
	slices.SortFunc(matches, func(a, b Match) int { return cmp.Or(a.Meters-b.Meters, a.Driver-b.Driver) })
	radius, r := 3000, 0
	if len(matches) >= k {
		matches, radius = matches[:k], matches[k-1].Meters
	}
	for NearestPossible(c.rider, r) <= radius {
		r++
	}
	return matches, (2*r + 1) * (2*r + 1)
}

func (c *city) nearest(k int) *city {
	defer c.history.ReportPanic(c.t)
	expected, cells := c.scan(k, -1)
	what := c.history.Add("Nearest(rider, %d)", k)
	c.grid.lookups = 0
	check.Equal(c.t, what, c.d.Nearest(c.rider, k), expected)
	check.AtMost(c.t, "cells visited (rule 5) by "+what, c.grid.lookups, cells)
	return c
}

func (c *city) offer(trip int) *city {
	defer c.history.ReportPanic(c.t)
	matches, cells := c.scan(1, trip)
	taken := slices.ContainsFunc(c.offers, func(o *offer) bool {
		return o.trip == trip && (o.accepted || c.now < o.until)
	})
	what, expected, actual := c.history.Add("Offer(trip %d)", trip), "no offer", "no offer"
	if len(matches) > 0 && !taken {
		expected = fmt.Sprint("driver ", matches[0].Driver)
		c.offers = append(c.offers, &offer{trip: trip, driver: matches[0].Driver, until: c.now + 15*time.Second})
	}
	c.grid.lookups = 0
	if driver, ok := c.d.Offer(trip, c.rider); ok {
		actual = fmt.Sprint("driver ", driver)
	}
	if actual != expected {
		check.Fail(c.t, what, expected, actual)
	}
	check.AtMost(c.t, "cells visited (rule 5) by "+what, c.grid.lookups, cells)
	return c
}

func (c *city) endOffer(trip, driver int, accepted bool) bool {
	for _, o := range c.offers {
		if o.trip == trip && o.driver == driver && c.now < o.until {
			o.until, o.accepted, c.driving[driver] = c.now, accepted, accepted
			return true
		}
	}
	return false
}

func (c *city) accept(trip, driver int) *city {
	defer c.history.ReportPanic(c.t)
	what := c.history.Add("Accept(trip %d, driver %d)", trip, driver)
	check.Equal(c.t, what, c.d.Accept(trip, driver), c.endOffer(trip, driver, true))
	return c
}

func (c *city) decline(trip, driver int) *city {
	defer c.history.ReportPanic(c.t)
	c.history.Add("Decline(trip %d, driver %d)", trip, driver)
	c.d.Decline(trip, driver)
	c.endOffer(trip, driver, false)
	return c
}

func (c *city) finish(driver int) *city {
	defer c.history.ReportPanic(c.t)
	c.history.Add("Finish(%d)", driver)
	c.d.Finish(driver)
	delete(c.driving, driver)
	return c
}

// hide removes a driver behind the dispatcher's back, so only a scan of all drivers could find them.
func (c *city) hide(driver int) *city {
	c.history.Add("the test removes driver %d from the grid (rule 4)", driver)
	c.grid.Remove(CellOf(c.places[driver]), driver)
	delete(c.places, driver)
	return c
}

func twoDrivers(t *testing.T) *city {
	return newCity(t, 10.005, 20.005).update(1, 200, 0).update(2, 100, 0)
}
