package rooms_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/meeting_rooms_ii/go"
	"kit/check"
	"kit/problem"
)

var minMeetingRooms = problem.Func("minMeetingRooms", answer.UnderTest)

func TestOverlappingMeetingsNeedSeparateRooms(t *testing.T) {
	minMeetingRooms.Call(t, [][]int{{0, 1e6}}).Returns(1)
	minMeetingRooms.Call(t, [][]int{{1, 5}, {1, 5}, {1, 5}}).Returns(3)
	minMeetingRooms.Call(t, [][]int{{999_999, 1e6}, {0, 1e6}}).Returns(2)
}

func TestARoomIsFreeWhenAMeetingEnds(t *testing.T) {
	minMeetingRooms.Call(t, [][]int{{2, 3}, {1, 2}}).Returns(1)
	minMeetingRooms.Call(t, [][]int{{9, 17}, {13, 15}, {10, 13}}).Returns(2)
}

func TestCountsTheBusiestMoment(t *testing.T) {
	minMeetingRooms.Call(t, [][]int{{1, 3}, {2, 4}, {8, 9}}).Returns(2)
}

func TestMatchesBruteForceOnRandomMeetings(t *testing.T) {
	for rng, size := range check.Cases(400, 20) {
		var inProgress [24]int
		meetings := problem.Slice(size, func(int) []int {
			start := rng.IntN(15)
			end := start + 1 + rng.IntN(7)
			for time := start; time < end; time++ {
				inProgress[time]++
			}
			return []int{start, end}
		})
		minMeetingRooms.Call(t, meetings).Returns(slices.Max(inProgress[:]))
	}
}

func TestManyMeetingsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 256, 64_000, "meetings") {
		staggered := problem.Slice(size, func(i int) []int { return []int{10 * i, 10 * (i + size/2)} })
		minMeetingRooms.Large(t, problem.Shuffled(rng, staggered)).Returns(size / 2)

		nested := problem.Slice(size, func(i int) []int { return []int{i, 2*size - i} })
		minMeetingRooms.Large(t, nested).Returns(size)

		backToBack := problem.Slice(size, func(i int) []int { return []int{i, i + 1} })
		minMeetingRooms.Large(t, problem.Reversed(backToBack)).Returns(1)
	}
}
