package problem

import (
	"testing"

	"kit/check"
)

func TestSortInputsHaveFiveShapes(t *testing.T) {
	inputs := SortInputs(6)
	check.Equal(t, "the sorted inputs", inputs[:2], [][]int{{0, 1, 2, 3, 4, 5}, {5, 4, 3, 2, 1, 0}})
	check.AnyOrder(t, "the shuffled input", inputs[2], inputs[0])
	check.Equal(t, "the equal input", inputs[3], Repeat(6, 7))
	check.AnyOrder(t, "the input with few distinct values", inputs[4], Repeat(2, 0, 1, 2))
}

func TestShortSortInputsStartWithTheEmptySlice(t *testing.T) {
	check.Equal(t, "the inputs", ShortSortInputs(1), [][]int{{}, {0}, {2}, {4}})
}

func TestCompareAtMostAllowsExactlyItsLimit(t *testing.T) {
	f := Func("f", func(comparisons int) (last int) {
		compare := CompareAtMost(1_000)
		for range comparisons {
			last = compare(2, 5)
		}
		return last
	})
	f.Call(t, 1_000).Returns(-3)
	failsWith(t, "f(1001)\nexpected: -3\nactual:   made more than 1,000 comparisons", func(t testing.TB) {
		f.Call(t, 1_001).Returns(-3)
	})
}
