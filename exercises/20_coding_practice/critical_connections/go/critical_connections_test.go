package bridges_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/critical_connections/go"
	"kit/check"
	"kit/problem"
)

var criticalConnections = problem.Func("criticalConnections", answer.UnderTest)

func isConnected(n int, links [][]int) bool {
	reached := map[int]bool{0: true}
	for range n {
		for _, link := range links {
			if reached[link[0]] || reached[link[1]] {
				reached[link[0]], reached[link[1]] = true, true
			}
		}
	}
	return len(reached) == n
}

func TestEveryLinkOfATreeIsCritical(t *testing.T) {
	criticalConnections.Call(t, 2, [][]int{{0, 1}}).ReturnsGroups([][]int{{0, 1}})
	criticalConnections.Call(t, 4, [][]int{{1, 0}, {1, 2}, {3, 2}}).ReturnsGroups([][]int{{0, 1}, {1, 2}, {2, 3}})
}

func TestLinksOnACycleAreNotCritical(t *testing.T) {
	criticalConnections.Call(t, 4, [][]int{{0, 1}, {1, 2}, {2, 0}, {2, 3}}).ReturnsGroups([][]int{{2, 3}})
	criticalConnections.Call(t, 5, [][]int{{0, 1}, {1, 2}, {2, 0}, {2, 3}, {3, 4}, {4, 2}}).Returns([][]int{})
}

func TestLinkBetweenTwoCyclesIsCritical(t *testing.T) {
	links := [][]int{{0, 1}, {1, 2}, {2, 0}, {2, 3}, {3, 4}, {4, 5}, {5, 3}}
	criticalConnections.Call(t, 6, links).ReturnsGroups([][]int{{2, 3}})
}

func TestMatchesBruteForceOnRandomNetworks(t *testing.T) {
	for rng, size := range check.Cases(400, 12) {
		var links, critical [][]int
		servers := rng.Perm(size + 1)
		for i, a := range servers {
			for _, b := range problem.Shuffled(rng, servers[:i])[:min(i, check.Pick(rng, 1, 1, 1, 2, 3))] {
				links = append(links, problem.Shuffled(rng, []int{a, b}))
			}
		}
		links = problem.Shuffled(rng, links)

		for i, link := range links {
			if !isConnected(len(servers), slices.Concat(links[:i], links[i+1:])) {
				critical = append(critical, link)
			}
		}
		criticalConnections.Call(t, len(servers), links).ReturnsGroups(critical)
	}
}

func TestLargeNetworkIsFastEnough(t *testing.T) {
	for _, n := range problem.Growth(t, problem.Linear, 250, 32_000, "servers") {
		path := problem.Slice(n-1, func(i int) []int { return []int{i, i + 1} })
		criticalConnections.Large(t, n, path).ReturnsGroups(path)

		star := problem.Slice(n-1, func(i int) []int { return []int{0, i + 1} })
		criticalConnections.Large(t, n, star).ReturnsGroups(star)

		// Every server is on many cycles, except for the last one.
		mesh := slices.Concat(path, problem.Slice(n/2-1, func(i int) []int { return []int{i, n - 2 - i} }))
		criticalConnections.Large(t, n, mesh).ReturnsGroups(path[n-2:])
	}
}
