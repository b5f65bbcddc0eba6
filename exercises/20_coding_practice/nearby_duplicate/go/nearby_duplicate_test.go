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
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "values") {
		half := size / 2
		containsNearbyDuplicate.Large(t, problem.Repeat(2, problem.Range(0, half)...), half-1).Returns(false)
		containsNearbyDuplicate.Large(t, append(problem.Repeat(half, 1, 2), 2), 1).Returns(true)
		containsNearbyDuplicate.Large(t, append(problem.Range(0, size-1), 0), size-1).Returns(true)
	}
}
