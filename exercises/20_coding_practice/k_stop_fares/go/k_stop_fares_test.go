package flights_test

import (
	"testing"

	answer "exercises/20_coding_practice/k_stop_fares/go"
	"kit/check"
	"kit/problem"
)

var findCheapestPrice = problem.Func("findCheapestPrice", answer.UnderTest)

func bruteForce(flights [][]int, src, dst, k int) int {
	if src == dst {
		return 0
	}
	best := -1
	for _, flight := range flights {
		if flight[0] == src && k >= 0 {
			if rest := bruteForce(flights, flight[1], dst, k-1); rest >= 0 && (best < 0 || flight[2]+rest < best) {
				best = flight[2] + rest
			}
		}
	}
	return best
}

func TestRespectsTheStopLimit(t *testing.T) {
	flights := [][]int{{0, 1, 5}, {1, 2, 5}, {0, 2, 20}}
	findCheapestPrice.Call(t, 3, flights, 0, 2, 0).Returns(20)
	findCheapestPrice.Call(t, 3, flights, 0, 2, 1).Returns(10)
}

func TestNoTripQualifies(t *testing.T) {
	findCheapestPrice.Call(t, 2, [][]int{}, 0, 1, 1).Returns(-1)
	findCheapestPrice.Call(t, 2, [][]int{{1, 0, 5}}, 0, 1, 1).Returns(-1)
}

func TestCheapestRouteToAStopMayHaveTooManyStops(t *testing.T) {
	findCheapestPrice.Call(t, 5, [][]int{{0, 1, 1}, {1, 2, 1}, {0, 2, 5}, {2, 3, 1}, {3, 4, 1}}, 0, 4, 2).Returns(7)
}

func TestLongTripIsExpensive(t *testing.T) {
	findCheapestPrice.Call(t, 100, problem.Slice(99, func(i int) []int { return []int{i, i + 1, 10_000} }), 0, 99, 98).Returns(990_000)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(800, 6) {
		n, flights := size+1, [][]int{}
		for _, i := range rng.Perm(n * n)[:n*n/2] {
			if a, b := i/n, i%n; a != b {
				flights = append(flights, []int{a, b, 1 << rng.IntN(7)})
			}
		}
		ends, k := rng.Perm(n), rng.IntN(min(n, 4))
		findCheapestPrice.Call(t, n, flights, ends[0], ends[1], k).Returns(bruteForce(flights, ends[0], ends[1], k))
	}
}

func TestManyFlightsAreFastEnough(t *testing.T) {
	var flights [][]int
	for a := range 39 {
		for b := range 39 {
			if a != b {
				flights = append(flights, []int{a, b, (a - b) * (a - b)})
			}
		}
	}
	findCheapestPrice.Large(t, 40, append(flights, []int{38, 39, 10_000}), 0, 39, 19).Returns(10_076)
	findCheapestPrice.Large(t, 40, flights, 0, 39, 30).Returns(-1)
}
