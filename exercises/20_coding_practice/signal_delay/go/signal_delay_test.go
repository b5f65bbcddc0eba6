package delay_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/signal_delay/go"
	"kit/check"
	"kit/problem"
)

var networkDelayTime = problem.Func("networkDelayTime", answer.UnderTest)

func bruteForce(links [][]int, n, k int) int {
	const never = 1_000_000
	times := problem.Repeat(n+1, never)
	times[k] = 0
	for range n {
		for _, link := range links {
			times[link[1]] = min(times[link[1]], times[link[0]]+link[2])
		}
	}
	if last := slices.Max(times[1:]); last < never {
		return last
	}
	return -1
}

func TestTakesTheFastestRoute(t *testing.T) {
	networkDelayTime.Call(t, [][]int{{1, 2, 3}, {2, 3, 1}, {1, 3, 9}}, 3, 1).Returns(4)
}

func TestSomeHostIsNeverReached(t *testing.T) {
	networkDelayTime.Call(t, [][]int{{1, 2, 3}}, 2, 2).Returns(-1)
	networkDelayTime.Call(t, [][]int{{1, 2, 3}}, 3, 1).Returns(-1)
}

func TestDelayMayBeZero(t *testing.T) {
	networkDelayTime.Call(t, [][]int{{1, 2, 0}, {2, 1, 0}, {2, 3, 0}}, 3, 1).Returns(0)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(500, 7) {
		n, k, links := size+1, 1+rng.IntN(size+1), [][]int{}
		for _, i := range rng.Perm(n * n)[:n+1+rng.IntN(n*size/2)] {
			if a, b := i/n, i%n; a != b {
				links = append(links, []int{a + 1, b + 1, rng.IntN(12)})
			}
		}
		networkDelayTime.Call(t, links, n, k).Returns(bruteForce(links, n, k))
	}
}

func TestLargeNetworkIsFastEnough(t *testing.T) {
	for _, n := range problem.Growth(t, problem.NLogN, 400, 100_000, "hosts") {
		networkDelayTime.Large(t, problem.Slice(n-1, func(i int) []int { return []int{i + 2, i + 1, 100} }), n, n).Returns(100 * (n - 1))
		networkDelayTime.Large(t, problem.Slice(n-1, func(i int) []int { return []int{1, i + 2, i % 101} }), n, 1).Returns(min(n-2, 100))

		// The routes with the fewest links are the slowest, so BFS keeps revising its times.
		links := [][]int{{n - 1, n, 1}}
		for host := n - 2; host > 0; host-- {
			links = append(links, []int{host, host + 2, 100}, []int{host, host + 1, 1})
		}
		networkDelayTime.Large(t, links, n, 1).Returns(n - 1)
	}
}
