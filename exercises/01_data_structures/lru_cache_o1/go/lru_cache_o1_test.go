package lru_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	. "exercises/01_data_structures/lru_cache_o1/go"
	"kit/check"
	"kit/problem"
)

func TestReturnsStoredValues(t *testing.T) {
	play(t, 3, "+a +b ?a ?b ?c +a ?a", counter())
}

func TestGetMarksAKeyAsUsed(t *testing.T) {
	play(t, 2, "+a +b ?a +c ?b ?a ?c", counter())
}

func TestAnUpdateIsAUseAndEvictsNothing(t *testing.T) {
	play(t, 2, "+a +b +b +a +c ?b ?a", counter())
	play(t, 2, "+a +b +a +c ?b ?a", func() any { return 1 })
}

func TestRemoveMakesRoom(t *testing.T) {
	play(t, 3, "+a +b +c -b -b ?b +d +b ?a +e ?c ?b", counter())
}

func TestKeysAreComparedLikeMapKeys(t *testing.T) {
	keys := []any{nil, 0, int64(0), "0", new(int), new(int)}
	cache := New[any, int](len(keys))
	for _, key := range keys {
		cache.Put(key, 0)
	}
	check.Equal(t, `Len() with the keys nil, 0, int64(0), "0" and two pointers`, cache.Len(), len(keys))
	cache.Put(1, 0)
	_, ok := cache.Get(nil)
	check.Equal(t, "whether the oldest key, nil, survives an eviction", ok, false)
}

func TestMatchesTheModelOnRandomCalls(t *testing.T) {
	for rng, size := range check.Cases(300, 120) {
		script := ""
		for range size {
			script += check.Pick(rng, " +", " +", " ?", " ?", " -") + check.Pick(rng, "", "a", "A", "b", "c", "d", "é")
		}
		play(t, 1+rng.IntN(6), script, func() any { return check.Pick[any](rng, nil, 0, -1, 7, []int{1}) })
	}
}

func TestMemoryDoesNotGrow(t *testing.T) {
	cache := New[int, int](10)
	measure := func(what string, call func(i int)) {
		if check.Retained(func() any {
			for i := range 100_000 {
				call(i)
			}
			return cache
		}) > 200_000 {
			check.Fail(t, "the live heap after 100,000 "+what+" with a capacity of 10", "under 200 kB", "more")
		}
	}
	measure("insertions", func(i int) { cache.Put(i, i) })
	measure("updates", func(i int) { cache.Put(i%5, i) })
	measure("hits and misses", func(i int) { cache.Get(i % 5); cache.Get(-i) })
	measure("insertions and removals", func(i int) { cache.Put(i, i); cache.Remove(i) })
}

func TestALargeCacheTakesConstantTime(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.ConstantPerCall, 125, 16_000, "entries") {
		cache := New[string, int](size)
		keys := problem.Slice(2*size, func(i int) string { return strconv.Itoa(1e6 + i) })
		// In a random order, most keys are far from both ends of the list.
		evicted, kept := keys[:size], problem.Shuffled(rng, keys[size:])

		problem.LargeSequence(t, "Put twice as many keys as the cache holds", func(s *problem.Steps) {
			for i, key := range keys {
				cache.Put(key, i)
			}
			s.Call("Len").Equal(cache.Len(), size)
		})
		problem.LargeSequence(t, "Get and update each key of a full cache", func(s *problem.Steps) {
			for i, key := range kept {
				if _, ok := cache.Get(key); !ok {
					s.Call("Get", key).Equal("a miss", "a hit")
				}
				cache.Put(kept[i/2], i)
				if cache.Len() != size {
					s.Call("Len").Equal(cache.Len(), size)
				}
			}
		})
		problem.LargeSequence(t, "Get and Remove each evicted key", func(s *problem.Steps) {
			for _, key := range evicted {
				if _, ok := cache.Get(key); ok {
					s.Call("Get", key).Equal("a hit", "a miss")
				}
				if cache.Remove(key) {
					s.Call("Remove", key).Equal(true, false)
				}
			}
		})
		problem.LargeSequence(t, "Remove each key of a full cache", func(s *problem.Steps) {
			for _, key := range keys[size:] {
				cache.Remove(key)
			}
			s.Call("Len").Equal(cache.Len(), 0)
		})
	}
}

type lookup struct {
	Value any
	Found bool
}

// play compares a cache with a model. In a script, "+a" puts a key, "?a" gets it and "-a" removes it.
func play(t *testing.T, capacity int, script string, nextValue func() any) {
	cache, values := New[string, any](capacity), map[string]any{}
	var order []string
	var history check.History
	history.Add("New(%d)", capacity)
	defer history.ReportPanic(t)
	for word := range strings.FieldsSeq(script) {
		key, what := word[1:], ""
		value, present := values[key]
		switch word[0] {
		case '+':
			values[key] = nextValue()
			what = history.Add("Put(%q, %s)", key, check.Show(values[key]))
			cache.Put(key, values[key])
		case '?':
			what = history.Add("Get(%q)", key)
			actual, ok := cache.Get(key)
			check.Equal(t, what, lookup{actual, ok}, lookup{value, present})
		case '-':
			what = history.Add("Remove(%q)", key)
			check.Equal(t, what, cache.Remove(key), present)
			delete(values, key)
		}
		order = slices.DeleteFunc(order, func(other string) bool { return other == key })
		if _, ok := values[key]; ok {
			order = append(order, key)
		}
		if len(order) > capacity {
			delete(values, order[0])
			order = order[1:]
		}
		check.Equal(t, "Len() after "+what, cache.Len(), len(order))
	}
}

func counter() func() any {
	n := 0
	return func() any { n++; return n }
}
