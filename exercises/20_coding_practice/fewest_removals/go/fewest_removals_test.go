package intervals_test

import (
	"math"
	"testing"

	answer "exercises/20_coding_practice/fewest_removals/go"
	"kit/check"
	"kit/problem"
)

var eraseOverlapIntervals = problem.Func("eraseOverlapIntervals", answer.UnderTest)

func mostKept(bookings [][]int, from int) (most int) {
	for _, booking := range bookings {
		if booking[0] >= from {
			most = max(most, 1+mostKept(bookings, booking[1]))
		}
	}
	return most
}

func TestCancelsTheFewestBookings(t *testing.T) {
	eraseOverlapIntervals.Call(t, [][]int{{4, 7}, {0, 9}, {3, 5}, {1, 4}}).Returns(2)
	eraseOverlapIntervals.Call(t, [][]int{{1, 2}, {1, 2}, {1, 2}}).Returns(2)
}

func TestEndIsExclusive(t *testing.T) {
	eraseOverlapIntervals.Call(t, [][]int{{2, 3}, {1, 2}}).Returns(0)
}

func TestTimesMayBeNegative(t *testing.T) {
	eraseOverlapIntervals.Call(t, [][]int{{-100_000, -5}, {-3, 100_000}}).Returns(0)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 10) {
		bookings := problem.Slice(size, func(int) []int { return problem.Sorted(problem.Distinct(rng, 2, -6, 6)) })
		eraseOverlapIntervals.Call(t, bookings).Returns(size - mostKept(bookings, math.MinInt))
	}
}

func TestManyBookingsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 1_000, 128_000, "bookings") {
		bookings := problem.Slice(size, func(i int) []int { return []int{i - 50_002, i - 50_000} })
		eraseOverlapIntervals.Large(t, problem.Shuffled(rng, bookings)).Returns(size / 2)
	}
}
