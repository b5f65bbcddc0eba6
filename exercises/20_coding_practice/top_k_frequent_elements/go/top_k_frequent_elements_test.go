package frequent_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/top_k_frequent_elements/go"
	"kit/check"
	"kit/problem"
)

var topKFrequent = problem.Func("topKFrequent", answer.UnderTest)

func TestFindsTheMostFrequentValue(t *testing.T) {
	topKFrequent.Call(t, []int{9, 4, 1, 4}, 1).Returns([]int{4})
	topKFrequent.Call(t, []int{0}, 1).Returns([]int{0})
	topKFrequent.Call(t, []int{-100_000, 100_000, -100_000}, 1).Returns([]int{-100_000})
}

func TestReturnsKValues(t *testing.T) {
	topKFrequent.Call(t, []int{7, 9, 7, 3, 3, 7}, 2).ReturnsInAnyOrder([]int{7, 3})
	topKFrequent.Call(t, []int{7, 9, 7, 3, 3, 7}, 3).ReturnsInAnyOrder([]int{7, 3, 9})
}

func TestKeepsValuesWithEqualCounts(t *testing.T) {
	topKFrequent.Call(t, []int{1, 2, 3, 2, 1}, 2).ReturnsInAnyOrder([]int{1, 2})
}

func TestFindsThePlantedValuesInRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(400, 16) {
		distinct := problem.Distinct(rng, size, -9, 9)
		k, cutoff := 1+rng.IntN(size), 1+rng.IntN(3)
		var nums []int
		for i, value := range distinct {
			count := 1 + rng.IntN(cutoff)
			if i < k {
				count = cutoff + 1 + rng.IntN(3)
			}
			nums = append(nums, problem.Repeat(count, value)...)
		}
		topKFrequent.Call(t, problem.Shuffled(rng, nums), k).ReturnsInAnyOrder(distinct[:k])
	}
}

func TestLargeCountsStayExact(t *testing.T) {
	topKFrequent.Large(t, append(problem.Repeat(300, 1, 2), 2), 1).Returns([]int{2})
	topKFrequent.Large(t, append(problem.Repeat(1<<16, 5), 8, 8), 1).Returns([]int{5})
}

func TestManyDistinctValuesAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 256, 75_000, "values") {
		distinct := problem.Shuffled(rng, problem.Range(-size/3, size/3))
		for _, k := range []int{3, size / 3} {
			top := distinct[len(distinct)-k:]
			topKFrequent.Large(t, slices.Concat(distinct, top), k).ReturnsInAnyOrder(top)
		}
	}
}
