package ring_test

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	. "exercises/05_system_design_fundamentals/hash_ring_virtual_nodes/go"
	"kit/check"
	"kit/problem"
)

func TestAKeyBelongsToTheNextPoint(t *testing.T) {
	for _, hash := range []func(string) uint64{spread, clustered} {
		m := newModel(t, hash, "a", "c", "")
		m.add("b", 2)
		m.lookUp(2000)
	}
}

func TestAddingANodeAgainReplacesItsWeight(t *testing.T) {
	m := newModel(t, spread, "a")
	for _, weight := range []int{3, 1, 0, 12} {
		m.add("b", weight)
		m.lookUp(100)
	}
}

func TestCollidingPointsAreOrderedByName(t *testing.T) {
	newModel(t, colliding, "a", "a!", "B").lookUp(200)
	newModel(t, colliding, "B", "a!", "a").lookUp(200)
}

func TestRemoveKeepsTheOtherNodes(t *testing.T) {
	m := newModel(t, colliding, "a", "a#1", "ab", "A")
	for _, node := range []string{"unknown", "a", "a", "A", "ab", "a#1"} {
		m.remove(node)
		m.lookUp(100)
	}
}

func TestReplicasAreDistinctNodesInRingOrder(t *testing.T) {
	for _, hash := range []func(string) uint64{spread, clustered} {
		m := newModel(t, hash, "a", "c", "")
		m.add("b", 15)
		m.add("d", 0)
		m.lookUp(50, 0, 1, 2, 3, 4, 5, 50)
		first := m.ring.Replicas("a#0", 2)
		expected := slices.Clone(first)
		m.ring.Replicas("b#0", 2)
		check.Equal(t, "a result of Replicas after another call", first, expected)
	}
	newModel(t, spread).lookUp(1, 0, 1)
}

func TestMatchesTheModelOnRandomChanges(t *testing.T) {
	for rng, size := range check.Cases(60, 20) {
		m := newModel(t, check.Pick(rng, spread, colliding, crowded, clustered))
		for range size {
			if node := check.Pick(rng, "a", "b", "", "a#1", "A", "é%d "); rng.IntN(3) == 0 {
				m.remove(node)
			} else {
				m.add(node, rng.IntN(4))
			}
			if rng.IntN(3) > 0 {
				m.lookUp(10, rng.IntN(7))
			}
		}
	}
}

func TestLookupsDoNotScanOrCopyTheRing(t *testing.T) {
	lookUp := func(r *Ring, key string) {
		r.Owner(key)
		r.Replicas(key, 1)
	}
	large := evenRing(2000)
	lookUp(large, "0")
	if check.Allocated(func() { lookUp(large, "200000") }) > 20_000 {
		check.Fail(t, "the memory that Owner and Replicas allocate", "at most 10 kB each", "more")
	}

	for rng, size := range problem.Growth(t, problem.LogNPerCall, 250, 32_000, "points") {
		r := evenRing(size / 100)
		// About a third of the keys come after the last point.
		keys := problem.Slice(size, func(int) string { return strconv.Itoa(rng.IntN(3 * size)) })
		lookUp(r, "0")
		problem.LargeSequence(t, "Owner and Replicas for as many keys as there are points", func(*problem.Steps) {
			for _, key := range keys {
				lookUp(r, key)
			}
		})
	}
}

// evenRing returns a ring with one node, whose points are at the even positions. A key is its own position.
func evenRing(weight int) *Ring {
	r := New(func(s string) uint64 {
		number, isPoint := strings.CutPrefix(s, "a#")
		n, _ := strconv.ParseUint(number, 10, 64)
		if isPoint {
			return 2 * n
		}
		return n
	})
	r.Add("a", weight)
	return r
}

func spread(s string) uint64 {
	sum := sha256.Sum256([]byte(s))
	return binary.BigEndian.Uint64(sum[:])
}

func colliding(s string) uint64 { return spread(s) % 64 }

// crowded returns positions that a float64 can't tell apart.
func crowded(s string) uint64 { return math.MaxUint64 - spread(s)%1000 }

// clustered keeps all of a node's points together.
func clustered(s string) uint64 {
	node, _, _ := strings.Cut(s, "#")
	return spread(node)
}

type lookup struct {
	Node  string
	Found bool
}

// A model drives a ring, and predicts its lookups with a linear scan.
type model struct {
	t         *testing.T
	ring      *Ring
	hash      func(string) uint64
	hashed    []string
	positions map[string][]uint64
	history   check.History
}

func newModel(t *testing.T, hash func(string) uint64, nodes ...string) *model {
	m := &model{t: t, hash: hash, positions: map[string][]uint64{}}
	m.ring = New(func(s string) uint64 {
		m.hashed = append(m.hashed, s)
		return hash(s)
	})
	for _, node := range nodes {
		m.add(node, 1)
	}
	return m
}

func (m *model) add(node string, weight int) {
	m.history.Add("Add(%q, %d)", node, weight)
	defer m.history.ReportPanic(m.t)
	m.ring.Add(node, weight)
	delete(m.positions, node)
	for i := range 100 * weight {
		m.positions[node] = append(m.positions[node], m.hash(fmt.Sprintf("%s#%d", node, i)))
	}
}

func (m *model) remove(node string) {
	m.history.Add("Remove(%q)", node)
	defer m.history.ReportPanic(m.t)
	m.ring.Remove(node)
	delete(m.positions, node)
}

// lookUp checks Owner, and Replicas with each of the counts, for ordinary keys and for keys on a point.
func (m *model) lookUp(keys int, counts ...int) {
	all := []string{"", "É ", "a#0", "a#99", "a#100", "b#0", "b#100", "b#199"}
	for i := range keys {
		all = append(all, fmt.Sprint("key", i))
	}
	var history check.History
	defer history.ReportPanic(m.t)
	for _, key := range all {
		hash, distance := m.hash(key), map[string]uint64{}
		for node, positions := range m.positions {
			nearest := uint64(math.MaxUint64)
			for _, position := range positions {
				nearest = min(nearest, position-hash)
			}
			distance[node] = nearest
		}
		nodes := slices.Sorted(maps.Keys(distance))
		slices.SortStableFunc(nodes, func(a, b string) int { return cmp.Compare(distance[a], distance[b]) })
		expected := lookup{"", false}
		if len(nodes) > 0 {
			expected = lookup{nodes[0], true}
		}
		m.hashed = nil
		history = m.history
		what := history.Add("Owner(%q) with hash %d", key, hash)
		owner, ok := m.ring.Owner(key)
		check.Equal(m.t, what, lookup{owner, ok}, expected)
		for _, n := range counts {
			what := history.Add("Replicas(%q, %d)", key, n)
			replicas := m.ring.Replicas(key, n)
			check.Equal(m.t, what, replicas, nodes[:min(n, len(nodes))])
			clear(replicas)
		}
		others := slices.DeleteFunc(m.hashed, func(s string) bool { return s == key })
		check.Equal(m.t, "the other strings that a lookup hashes", others, nil)
	}
}
