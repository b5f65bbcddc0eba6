package bookings_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/corporate_flight_bookings/go"
	"kit/check"
	"kit/problem"
)

var corpFlightBookings = problem.Func("corpFlightBookings", answer.UnderTest)

func TestAddsOverlappingBookings(t *testing.T) {
	corpFlightBookings.Call(t, [][]int{{1, 2, 5}, {2, 3, 7}}, 4).Returns([]int{5, 12, 7, 0})
}

func TestRangeIncludesBothEnds(t *testing.T) {
	corpFlightBookings.Call(t, [][]int{{1, 1, 9}}, 1).Returns([]int{9})
	corpFlightBookings.Call(t, [][]int{{2, 3, 9}}, 3).Returns([]int{0, 9, 9})
}

func TestMatchesBruteForceOnRandomBookings(t *testing.T) {
	for rng, n := range check.Cases(300, 12) {
		bookings := problem.Slice(1+rng.IntN(6), func(int) []int {
			return append(problem.Sorted(problem.Ints(rng, 2, 1, n)), 1+rng.IntN(9))
		})
		totals := make([]int, n)
		for _, booking := range bookings {
			for flight := booking[0]; flight <= booking[1]; flight++ {
				totals[flight-1] += booking[2]
			}
		}
		corpFlightBookings.Call(t, bookings, n).Returns(totals)
	}
}

func TestLongBookingsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 400, 64_000, "bookings") {
		nested := problem.Slice(size/2, func(i int) []int { return []int{i + 1, size/2*2 - i, 1} })
		rising := problem.Range(1, size/2+1)
		corpFlightBookings.Large(t, nested, size/2*2).Returns(slices.Concat(rising, problem.Reversed(rising)))

		everyFlight := problem.Repeat(size, []int{1, size, 10_000})
		corpFlightBookings.Large(t, everyFlight, size).Returns(problem.Repeat(size, 10_000*size))
	}
}
