package duplicate_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/nearby_duplicate/go"
	"kit/check"
	"kit/problem"
)

var containsNearbyDuplicate = problem.Func("containsNearbyDuplicate", answer.UnderTest)

func TestDistanceOfKCounts(t *testing.T) {
	containsNearbyDuplicate.Call(t, []int{7, 4, 9, 7}, 3).Returns(true)
	containsNearbyDuplicate.Call(t, []int{7, 4, 9, 7}, 2).Returns(false)
}

func TestAnyTwoOccurrencesCanFormThePair(t *testing.T) {
	containsNearbyDuplicate.Call(t, []int{1, 2, 3, 1, 1}, 1).Returns(true)
}

func TestSmallestAndLargestValues(t *testing.T) {
	containsNearbyDuplicate.Call(t, []int{5, 5}, 0).Returns(false)
	containsNearbyDuplicate.Call(t, []int{5, 5}, 250_000).Returns(true)
	containsNearbyDuplicate.Call(t, []int{5}, 250_000).Returns(false)
	containsNearbyDuplicate.Call(t, []int{-1e9, 1e9, 1e9 - 1}, 2).Returns(false)
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(400, 10) {
		nums, k, found := problem.Ints(rng, size, -3, 3), rng.IntN(5), false
		for i, value := range nums {
			found = found || slices.Contains(nums[max(0, i-k):i], value)
		}
		containsNearbyDuplicate.Call(t, nums, k).Returns(found)
	}
}

func TestLongSlicesAreFastEnough(t *testing.T) {
	containsNearbyDuplicate.Large(t, problem.Repeat(2, problem.Range(0, 125_000)...), 124_999).Returns(false)
	containsNearbyDuplicate.Large(t, append(problem.Repeat(124_999, 1, 2), 2), 1).Returns(true)
	containsNearbyDuplicate.Large(t, append(problem.Range(0, 99_999), 0), 99_999).Returns(true)
}
