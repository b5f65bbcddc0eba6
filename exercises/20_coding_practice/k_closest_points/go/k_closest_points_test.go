package closest_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/k_closest_points/go"
	"kit/check"
	"kit/problem"
)

var kClosest = problem.Func("kClosest", answer.UnderTest)

func TestReturnsTheClosestPoints(t *testing.T) {
	kClosest.Call(t, [][]int{{0, 0}}, 1).Returns([][]int{{0, 0}})
	kClosest.Call(t, [][]int{{3, 3}, {0, -5}, {-1, 2}}, 2).ReturnsInAnyOrder([][]int{{-1, 2}, {3, 3}})
}

func TestUsesTheExactEuclideanDistance(t *testing.T) {
	for _, pair := range [][][]int{
		{{3, 3}, {0, 5}},
		{{0, 5}, {4, 4}},
		{{10_000, 0}, {10_000, 1}},
		{{-10_000, -9_999}, {10_000, 10_000}},
	} {
		kClosest.Call(t, pair, 1).Returns(pair[:1])
		kClosest.Call(t, problem.Reversed(pair), 1).Returns(pair[:1])
	}
}

func TestEqualDistancesCountSeparately(t *testing.T) {
	kClosest.Call(t, [][]int{{0, 1}, {9, 9}, {1, 0}, {0, 1}}, 3).ReturnsInAnyOrder([][]int{{0, 1}, {0, 1}, {1, 0}})
}

func TestMatchesBruteForceOnRandomPoints(t *testing.T) {
	for rng, size := range check.Cases(400, 20) {
		points := problem.Slice(size, func(int) []int { return problem.Ints(rng, 2, -6, 6) })
		closest := within(points, squaredDistance(check.Pick(rng, points...)))
		kClosest.Call(t, points, len(closest)).ReturnsInAnyOrder(closest)
	}
}

func TestManyPointsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 256, 40_000, "points") {
		shuffled := problem.Slice(size, func(int) []int { return problem.Ints(rng, 2, -10_000, 10_000) })
		sorted := slices.Clone(shuffled)
		slices.SortFunc(sorted, func(a, b []int) int { return squaredDistance(a) - squaredDistance(b) })
		closest := within(sorted, squaredDistance(sorted[size/2]))
		for _, points := range [][][]int{shuffled, sorted, problem.Reversed(sorted)} {
			kClosest.Large(t, points, len(closest)).ReturnsInAnyOrder(closest)
		}

		near, far := []int{1, 2}, []int{3, 4}
		kClosest.Large(t, problem.Repeat(size/2, far, near), size/2).Returns(problem.Repeat(size/2, near))
	}
}

func squaredDistance(point []int) int { return point[0]*point[0] + point[1]*point[1] }

// within returns the points whose squared distance is at most limit.
func within(points [][]int, limit int) [][]int {
	return slices.DeleteFunc(slices.Clone(points), func(point []int) bool { return squaredDistance(point) > limit })
}
