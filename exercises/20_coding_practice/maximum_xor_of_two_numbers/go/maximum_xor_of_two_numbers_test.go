package xor_test

import (
	"math"
	"math/bits"
	"testing"

	answer "exercises/20_coding_practice/maximum_xor_of_two_numbers/go"
	"kit/check"
	"kit/problem"
)

var findMaximumXOR = problem.Func("findMaximumXOR", answer.UnderTest)

func TestFindsTheBestPair(t *testing.T) {
	findMaximumXOR.Call(t, []int{12, 9, 2, 6}).Returns(15)
}

func TestSingleOrEqualIDsHaveDistanceZero(t *testing.T) {
	findMaximumXOR.Call(t, []int{0}).Returns(0)
	findMaximumXOR.Call(t, []int{5}).Returns(0)
	findMaximumXOR.Call(t, []int{7, 7}).Returns(0)
}

func TestUsesAll31Bits(t *testing.T) {
	findMaximumXOR.Call(t, []int{0, math.MaxInt32}).Returns(math.MaxInt32)
	findMaximumXOR.Call(t, []int{1 << 30, 1}).Returns(1<<30 + 1)
	findMaximumXOR.Call(t, []int{math.MaxInt32, math.MaxInt32 - 1}).Returns(1)
}

func TestMatchesBruteForceOnRandomIDs(t *testing.T) {
	for rng, size := range check.Cases(400, 20) {
		nums := problem.Ints(rng, size, 0, check.Pick(rng, 8, 64, 1_000, math.MaxInt32))
		best := 0
		for _, a := range nums {
			for _, b := range nums {
				best = max(best, a^b)
			}
		}
		findMaximumXOR.Call(t, nums).Returns(best)
	}
}

func TestManyIDsAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.Linear, 500, 64_000, "IDs") {
		// No two IDs differ in all three top bits, so a search can't stop early at a perfect result.
		tops := []int{0b011 << 28, 0b101 << 28, 0b110 << 28}
		ids := problem.Slice(size/3*3, func(i int) int { return tops[i%3] + i/3 })
		lowBits := bits.Len(uint(size/3 - 1))
		findMaximumXOR.Large(t, problem.Shuffled(rng, ids)).Returns(0b110<<28 + 1<<lowBits - 1)
	}
}
