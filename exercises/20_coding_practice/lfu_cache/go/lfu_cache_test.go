package lfu_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/lfu_cache/go"
	"kit/check"
	"kit/problem"
)

func TestReturnsStoredValues(t *testing.T) {
	problem.Sequence(t, play(1, get(1), put(1, 0), get(1), put(1, 5), get(1), put(0, 7), get(0), get(1)))
}

func TestEvictsTheLeastFrequentlyUsed(t *testing.T) {
	problem.Sequence(t, play(2, put(1, 10), get(1), put(2, 20), put(3, 30), get(2), get(1), get(3)))
}

func TestBreaksTiesByLastUse(t *testing.T) {
	problem.Sequence(t, play(2, put(1, 10), put(2, 20), get(2), get(1), put(3, 30), get(1), get(2)))
}

func TestAnUpdateIsAUseAndEvictsNothing(t *testing.T) {
	problem.Sequence(t, play(2, put(1, 10), put(1, 10), put(2, 20), put(3, 30), get(1)))
	problem.Sequence(t, play(2, put(1, 10), put(2, 20), put(2, 21), get(1), get(2)))
}

func TestANewKeyStartsWithTheLowestCount(t *testing.T) {
	problem.Sequence(t, play(2, put(1, 10), get(1), put(2, 20), get(2), put(3, 30), put(4, 40), get(2), get(3)))
}

func TestHighCountsStayExact(t *testing.T) {
	for _, uses := range []int{1 << 8, 1 << 16} {
		first := append([]call{put(1, 10)}, problem.Repeat(uses-1, get(1))...)
		second := append([]call{put(2, 20)}, problem.Repeat(uses-2, get(2))...)
		calls := slices.Concat(first, second, []call{put(3, 30), get(1), get(2)})
		problem.LargeSequence(t, "key 1 is used many times, and then key 2 once less often", play(2, calls...))
	}
}

func TestMatchesTheModelOnRandomOperations(t *testing.T) {
	for rng, size := range check.Cases(600, 70) {
		capacity := 1 + rng.IntN(5)
		calls := problem.Slice(size, func(int) call {
			key := rng.IntN(capacity + 2)
			return check.Pick(rng, get(key), put(key, rng.IntN(3)))
		})
		problem.Sequence(t, play(capacity, append(calls, problem.Slice(capacity+2, get)...)...))
	}
}

func TestALargeCacheIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.LogNPerCall, 256, 50_000, "entries") {
		var cache answer.LFUCache
		// In a random order, most keys are far from both ends of their group.
		keys, half := problem.Distinct(rng, size, 0, size-1), size/2

		// Recording every call would take longer than the calls themselves.
		expect := func(s *problem.Steps, key, expected int) {
			if value := cache.Get(key); value != expected {
				s.Call("Get", key).Equal(value, expected)
			}
		}
		problem.LargeSequence(t, "fill the cache", func(*problem.Steps) {
			cache = answer.Constructor(size)
			for key := range size {
				cache.Put(key, key)
			}
		})
		problem.LargeSequence(t, "Get or update each key of a full cache, in a random order", func(s *problem.Steps) {
			for i, key := range keys {
				if i%2 == 0 {
					expect(s, key, key)
				} else {
					cache.Put(key, key)
				}
			}
		})
		problem.LargeSequence(t, "Put and Get new keys, which evict half of the old ones", func(s *problem.Steps) {
			for i, evicted := range keys[:half] {
				cache.Put(size+i, i)
				expect(s, size+i, i)
				expect(s, evicted, -1)
			}
			expect(s, keys[half], keys[half])
		})
	}
}

type call struct {
	isPut      bool
	key, value int
}

func get(key int) call        { return call{key: key} }
func put(key, value int) call { return call{true, key, value} }

// play compares a cache with a model, which keeps its keys in order of their last use.
func play(capacity int, calls ...call) func(*problem.Steps) {
	return func(s *problem.Steps) {
		s.Call("Constructor", capacity)
		cache := answer.Constructor(capacity)
		var keys []int
		values, counts := map[int]int{}, map[int]int{}
		without := func(key int) []int { return slices.DeleteFunc(keys, func(other int) bool { return other == key }) }

		for _, c := range calls {
			isPresent := slices.Contains(keys, c.key)
			switch {
			case c.isPut:
				s.Call("Put", c.key, c.value)
				cache.Put(c.key, c.value)
				values[c.key] = c.value
			case isPresent:
				s.Call("Get", c.key).Equal(cache.Get(c.key), values[c.key])
			default:
				s.Call("Get", c.key).Equal(cache.Get(c.key), -1)
				continue
			}

			if !isPresent && len(keys) == capacity {
				victim := slices.MinFunc(keys, func(a, b int) int { return counts[a] - counts[b] })
				keys, counts[victim] = without(victim), 0
			}
			keys = append(without(c.key), c.key)
			counts[c.key]++
		}
	}
}
