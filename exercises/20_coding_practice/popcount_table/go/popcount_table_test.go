package popcount_test

import (
	"math/bits"
	"testing"

	answer "exercises/20_coding_practice/popcount_table/go"
	"kit/problem"
)

var countBits = problem.Func("countBits", answer.UnderTest)

func table(n int) []int {
	return problem.Slice(n+1, func(i int) int { return bits.OnesCount(uint(i)) })
}

func TestIncludesBothEnds(t *testing.T) {
	countBits.Call(t, 0).Returns([]int{0})
	countBits.Call(t, 5).Returns([]int{0, 1, 1, 2, 1, 2})
}

func TestSmallTables(t *testing.T) {
	for n := range 70 {
		countBits.Call(t, n).Returns(table(n))
	}
}

func TestLargeTableIsFastEnough(t *testing.T) {
	countBits.Large(t, 100_000).Returns(table(100_000))
}
