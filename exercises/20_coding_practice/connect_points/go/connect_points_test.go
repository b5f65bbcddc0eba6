package cables_test

import (
	"math"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/connect_points/go"
	"kit/check"
	"kit/problem"
)

var minCostConnectPoints = problem.Func("minCostConnectPoints", answer.UnderTest)

// bruteForce keeps moving the nearest site to the connected ones at the front.
func bruteForce(points [][]int) (total int) {
	points = slices.Clone(points)
	for connected := 1; connected < len(points); connected++ {
		cheapest, nearest := math.MaxInt, 0
		for _, a := range points[:connected] {
			for i, b := range points[connected:] {
				if cost := max(a[0]-b[0], b[0]-a[0]) + max(a[1]-b[1], b[1]-a[1]); cost < cheapest {
					cheapest, nearest = cost, connected+i
				}
			}
		}
		points[connected], points[nearest] = points[nearest], points[connected]
		total += cheapest
	}
	return total
}

func TestCostIsTheManhattanDistance(t *testing.T) {
	minCostConnectPoints.Call(t, [][]int{{3, 4}}).Returns(0)
	minCostConnectPoints.Call(t, [][]int{{0, 0}, {1, 1}, {5, 0}}).Returns(7)
	minCostConnectPoints.Call(t, [][]int{{-1e6, 1e6}, {1e6, -1e6}}).Returns(4_000_000)
}

func TestCablesMayBranch(t *testing.T) {
	minCostConnectPoints.Call(t, [][]int{{0, 0}, {0, 2}, {2, 0}, {-2, 0}}).Returns(6)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(300, 12) {
		cells := rng.Perm(400)
		points := problem.Slice(size, func(i int) []int { return []int{cells[i]/20 - 10, cells[i]%20 - 10} })
		minCostConnectPoints.Call(t, points).Returns(bruteForce(points))
	}
}

func TestManySitesAreFastEnough(t *testing.T) {
	// Each of the 20 rows costs 19 * 7, and 19 cables join the rows.
	points := problem.Slice(400, func(i int) []int { return []int{i % 20 * 7, i / 20 * 1_000} })
	minCostConnectPoints.Large(t, problem.Shuffled(problem.Rand(), points)).Returns(20*19*7 + 19*1_000)
}
