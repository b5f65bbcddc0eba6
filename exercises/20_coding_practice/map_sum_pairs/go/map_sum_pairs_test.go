package mapsum_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/map_sum_pairs/go"
	"kit/check"
	"kit/problem"
)

// A step inserts its key if it has a value. Otherwise, it asks for the sum.
type step struct {
	key   string
	value int
}

func insert(key string, value int) step { return step{key, value} }

func sum(prefix string) step { return step{key: prefix} }

// play compares a MapSum with a model.
func play(steps ...step) func(*problem.Steps) {
	return func(s *problem.Steps) {
		s.Call("Constructor")
		sums, model := answer.Constructor(), map[string]int{}
		for _, next := range steps {
			if next.value > 0 {
				s.Call("Insert", next.key, next.value)
				sums.Insert(next.key, next.value)
				model[next.key] = next.value
				continue
			}

			expected := 0
			for key, value := range model {
				if strings.HasPrefix(key, next.key) {
					expected += value
				}
			}
			s.Call("Sum", next.key).Equal(sums.Sum(next.key), expected)
		}
	}
}

func TestSumsTheKeysWithAPrefix(t *testing.T) {
	problem.Sequence(t, play(insert("log", 5), insert("logo", 2), sum("l"), sum("log"), sum("logo")))
}

func TestUnknownPrefixSumsToZero(t *testing.T) {
	problem.Sequence(t, play(sum("a"), insert("log", 5), sum("logs"), sum("og")))
}

func TestInsertReplacesTheValue(t *testing.T) {
	problem.Sequence(t, play(insert("log", 5), insert("logo", 2), sum("log"), insert("log", 1), sum("log")))
	problem.Sequence(t, play(insert("a", 5), insert("a", 1), insert("a", 1_000), sum("a")))
}

func TestMatchesTheModelOnRandomOperations(t *testing.T) {
	for rng, size := range check.Cases(300, 35) {
		problem.Sequence(t, play(problem.Slice(size, func(int) step {
			key := problem.String(rng, 1+rng.IntN(3), "az")
			return check.Pick(rng, insert(key, 1+rng.IntN(9)), sum(key))
		})...))
	}
}

func TestHandlesTheLongestKeys(t *testing.T) {
	prefix := strings.Repeat("abcdefg", 7)
	problem.Sequence(t, play(insert(prefix+"y", 1_000), insert(prefix+"z", 999), sum(prefix), sum(prefix+"z"), sum(prefix+"a")))
}

func TestManyKeysAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.ConstantPerCall, 250, 32_000, "keys") {
		keys := problem.FirstWords(size, 7, "abcdefgh") // They all start with "aa".
		problem.LargeSequence(t, "insert every key twice, with a sum for a short prefix after each call", func(s *problem.Steps) {
			s.Call("Constructor")
			sums := answer.Constructor()
			for i, key := range keys {
				s.Call("Insert", key, 1_000)
				sums.Insert(key, 1_000)
				s.Call("Sum", "a").Equal(sums.Sum("a"), 1_000*(i+1))
			}
			for i, key := range keys {
				s.Call("Insert", key, 1)
				sums.Insert(key, 1)
				s.Call("Sum", "aa").Equal(sums.Sum("aa"), 1_000*size-999*(i+1))
			}
		})
	}
}
