package timemap_test

import (
	"strconv"
	"testing"

	answer "exercises/20_coding_practice/time_based_store/go"
	"kit/check"
	"kit/problem"
)

func TestReturnsTheLatestVersionAtThatTime(t *testing.T) {
	problem.Sequence(t, func(s *problem.Steps) {
		store := newStore(s)
		store.set("mode", "a", 10)
		store.set("mode", "b", 20)
		store.get("mode", 15, 10, 20, 25, 19)
	})
}

func TestReturnsAnEmptyStringWithoutAVersion(t *testing.T) {
	problem.Sequence(t, func(s *problem.Steps) {
		store := newStore(s)
		store.get("mode", 1)
		store.set("mode", "a", 10)
		store.get("mode", 9)
		store.get("mod", 10)
	})
}

func TestMatchesTheModelOnRandomOperations(t *testing.T) {
	for rng, size := range check.Cases(300, 30) {
		problem.Sequence(t, func(s *problem.Steps) {
			store := newStore(s)
			keys := []string{"a", "a", "a1", "b"}
			end := 2*size + 2
			for _, time := range problem.Sorted(problem.Distinct(rng, size, 1, end)) {
				store.set(check.Pick(rng, keys...), check.Pick(rng, "0", "a", "on", "off", "z", "zzz"), time)
				store.get(check.Pick(rng, keys...), problem.Ints(rng, rng.IntN(3), 1, end)...)
			}
			store.get("a", end)
		})
	}
}

func TestTimestampsMayBeFarApart(t *testing.T) {
	problem.Sequence(t, func(s *problem.Steps) {
		store := newStore(s)
		store.set("mode", "a", 1)
		store.set("mode", "b", 1e7)
		store.get("mode", 1e7, 1e7-1, 1<<16)
	})
}

func TestALongHistoryIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.LogNPerCall, 500, 100_000, "versions") {
		var store answer.TimeMap
		values := problem.Slice(size, strconv.Itoa)
		order := problem.Distinct(rng, size, 0, size-1)

		problem.LargeSequence(t, "versions of one key, with a Get after each Set", func(s *problem.Steps) {
			store = answer.Constructor()
			for i, value := range values {
				store.Set("a", value, 10*(i+1))
				expect(s, &store, "a", 10*(i/2+1), values[i/2])
			}
		})
		problem.LargeSequence(t, "Get between the versions of one key, in a random order", func(s *problem.Steps) {
			for _, i := range order {
				expect(s, &store, "a", 10*(i+1)+5, values[i])
			}
		})
	}
}

func TestManyKeysAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.LogNPerCall, 256, 50_000, "keys") {
		keys := problem.Slice(size, strconv.Itoa)
		problem.LargeSequence(t, "Set every key, and then Get each at a much later time", func(s *problem.Steps) {
			store := answer.Constructor()
			for i, key := range keys {
				store.Set(key, key, i+1)
			}
			for _, key := range keys {
				expect(s, &store, key, 1e7, key)
			}
		})
	}
}

// expect only records a call that fails, because recording takes longer than the call itself.
func expect(s *problem.Steps, store *answer.TimeMap, key string, timestamp int, expected string) {
	if value := store.Get(key, timestamp); value != expected {
		s.Call("Get", key, timestamp).Equal(value, expected)
	}
}

// A checkedStore compares each call with a model.
type checkedStore struct {
	steps  *problem.Steps
	actual answer.TimeMap
	writes []write
}

type write struct {
	key, value string
	timestamp  int
}

func newStore(s *problem.Steps) *checkedStore {
	s.Call("Constructor")
	return &checkedStore{steps: s, actual: answer.Constructor()}
}

func (c *checkedStore) set(key, value string, timestamp int) {
	c.steps.Call("Set", key, value, timestamp)
	c.actual.Set(key, value, timestamp)
	c.writes = append(c.writes, write{key, value, timestamp})
}

func (c *checkedStore) get(key string, timestamps ...int) {
	for _, timestamp := range timestamps {
		expected := ""
		for _, w := range c.writes {
			if w.key == key && w.timestamp <= timestamp {
				expected = w.value
			}
		}
		c.steps.Call("Get", key, timestamp).Equal(c.actual.Get(key, timestamp), expected)
	}
}
