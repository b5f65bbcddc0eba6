package kth_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/kth_in_stream/go"
	"kit/check"
	"kit/problem"
)

func adds(k int, nums []int, values ...int) func(*problem.Steps) {
	return func(s *problem.Steps) {
		s.Call("Constructor", k, nums)
		stream := answer.Constructor(k, slices.Clone(nums))
		for _, value := range values {
			nums = problem.Sorted(append(nums, value))
			s.Call("Add", value).Equal(stream.Add(value), nums[len(nums)-k])
		}
	}
}

func TestDuplicatesCountSeparately(t *testing.T) {
	problem.Sequence(t, adds(2, []int{5}, 9, 7, 9))
}

func TestMayStartWithMoreThanKValues(t *testing.T) {
	problem.Sequence(t, adds(2, []int{3, 8, 1, 6, 4}, 2, 7))
}

func TestMayStartEmpty(t *testing.T) {
	problem.Sequence(t, adds(1, []int{}, -10_000, -2, -5, 0, 10_000))
}

func TestMatchesTheModelOnRandomStreams(t *testing.T) {
	for rng, size := range check.Cases(300, 14) {
		problem.Sequence(t, adds(1+rng.IntN(size), problem.Ints(rng, size-1, -9, 9), problem.Ints(rng, 10, -9, 9)...))
	}
}

func TestLargeKIsFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.LogNPerCall, 2_000, 256_000, "stored values") {
		nums := problem.Slice(size, func(i int) int { return i*20_000/size - 10_000 })
		values := problem.Ints(rng, size*2/5, 0, 2_000)
		problem.LargeSequence(t, "calls to Add with values that are close to the median", func(s *problem.Steps) {
			s.Call("Constructor", len(nums), nums)
			stream := answer.Constructor(len(nums), slices.Clone(nums))
			for i, value := range values {
				s.Call("Add", value).Equal(stream.Add(value), nums[i+1])
			}
		})
	}
}

func TestSmallValuesAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.LogNPerCall, 2_000, 256_000, "stored values") {
		nums := problem.Slice(size, func(i int) int { return i * 10_000 / size })
		problem.LargeSequence(t, "calls to Add with values that are too small to count", func(s *problem.Steps) {
			s.Call("Constructor", len(nums), nums)
			stream := answer.Constructor(len(nums), slices.Clone(nums))
			for i := range size * 2 / 5 {
				value := -1 - i%10_000
				s.Call("Add", value).Equal(stream.Add(value), 0)
			}
		})
	}
}
