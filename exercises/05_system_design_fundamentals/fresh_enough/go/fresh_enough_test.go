package replicaread_test

import (
	"fmt"
	"math"
	"slices"
	"testing"

	. "exercises/05_system_design_fundamentals/fresh_enough/go"
	"kit/check"
)

// checkRoute expects no safe replica if expected is -1.
func checkRoute(t *testing.T, seen uint64, replicas []uint64, expected int) {
	what := fmt.Sprintf("Route(%s) with Seen = %d", check.Show(replicas), seen)
	defer check.ReportPanic(t, what)
	session := Session{Seen: seen}
	index, ok := session.Route(slices.Clone(replicas))
	check.Equal(t, "whether "+what+" finds a safe replica", ok, expected >= 0)
	if ok {
		check.Equal(t, "the index from "+what, index, expected)
		seen = replicas[expected]
	}
	check.Equal(t, "Seen after "+what, session.Seen, seen)
}

func TestTheFirstSafeReplicaServesTheRead(t *testing.T) {
	checkRoute(t, 5, []uint64{2, 5, 9}, 1)
	checkRoute(t, 0, []uint64{0, 3}, 0)
}

func TestAReadAdvancesTheSession(t *testing.T) {
	checkRoute(t, 5, []uint64{2, 7, 5, 9}, 1)
	checkRoute(t, 7, []uint64{5, 6, 8, 9}, 2)
	checkRoute(t, 1, []uint64{0, math.MaxUint64}, 1)
}

func TestNoReplicaIsSafe(t *testing.T) {
	checkRoute(t, 5, []uint64{3, 4}, -1)
	checkRoute(t, 0, nil, -1)
}

func TestMatchesTheModelOnRandomPositions(t *testing.T) {
	for rng, size := range check.Cases(300, 10) {
		base := check.Pick[uint64](rng, 0, 1<<32-5, 1<<63-5)
		seen, replicas := base+rng.Uint64N(10), make([]uint64, size)
		for i := range replicas {
			replicas[i] = base + rng.Uint64N(10)
		}
		checkRoute(t, seen, replicas, slices.IndexFunc(replicas, func(p uint64) bool { return p >= seen }))
	}
}
