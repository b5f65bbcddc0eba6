package multiregion

import (
	"cmp"
	"time"
)

// A Router is used by one goroutine.
type Router struct {
	fallback  map[Region]Region
	threshold int
	health    map[Region]health
}

type health struct {
	down   bool
	streak int // The number of consecutive checks that have contradicted down.
}

// NewRouter takes a map from each of the three regions to another one, and a threshold of at least 1.
func NewRouter(fallback map[Region]Region, threshold int) *Router {
	return &Router{fallback: fallback, threshold: threshold, health: map[Region]health{}}
}

// OnCheck records a health check. Every region starts out healthy. It becomes unhealthy after threshold
// consecutive failed checks, and healthy again after that many consecutive successful ones.
func (r *Router) OnCheck(region Region, ok bool) {
	state, failed := r.health[region], !ok
	state.streak++
	if failed == state.down || state.streak == r.threshold {
		state = health{down: failed}
	}
	r.health[region] = state
}

// Resolve returns the region that DNS sends the customers of own to. That is their own region if it is
// healthy, otherwise their fallback if that is healthy, and otherwise the third region. If no region is
// healthy, it is their own.
func (r *Router) Resolve(own Region) Region {
	for _, region := range append([]Region{own, r.fallback[own]}, Regions...) {
		if !r.health[region].down {
			return region
		}
	}
	return own
}

// Merge returns the version that was written later. On a tie, the region whose name sorts last wins, and
// then the greater value. That way, all replicas converge regardless of the order in which writes arrive.
func Merge(a, b Version) Version {
	if cmp.Or(a.Time.Compare(b.Time), cmp.Compare(a.Region, b.Region), cmp.Compare(a.Value, b.Value)) > 0 {
		return a
	}
	return b
}

// ChooseDesign returns the same design on every call.
func ChooseDesign() Design {
	return Design{
		// EU and US share 700 of spare capacity in AP, which needs 300 of spare capacity in US.
		Capacity: map[Region]int{EU: 700, US: 800, AP: 1_000},
		Fallback: map[Region]Region{EU: AP, US: AP, AP: US},
		// A 45-second outage fails at most two checks. Three checks plus the TTL take 150 seconds.
		CheckEvery:  30 * time.Second,
		Threshold:   3,
		TTL:         time.Minute,
		BackupEvery: time.Hour,
		Carts:       Everywhere,
		Stock:       Home(EU),
		Orders:      Quorum,
	}
}
