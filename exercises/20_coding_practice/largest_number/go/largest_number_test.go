package largest_test

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/largest_number/go"
	"kit/check"
	"kit/problem"
)

var largestNumber = problem.Func("largestNumber", answer.UnderTest)

func TestALargerNumberMayComeLater(t *testing.T) {
	largestNumber.Call(t, []int{19}).Returns("19")
	largestNumber.Call(t, []int{10, 9}).Returns("910")
}

func TestOneNumberIsAPrefixOfAnother(t *testing.T) {
	largestNumber.Call(t, []int{5, 50, 56}).Returns("56550")
	inBothOrders(t, 12, 121)
	inBothOrders(t, 343, 34)
}

func TestHasNoLeadingZeros(t *testing.T) {
	largestNumber.Call(t, []int{0}).Returns("0")
	largestNumber.Call(t, []int{0, 0, 0}).Returns("0")
	largestNumber.Call(t, []int{0, 100, 0}).Returns("10000")
}

func TestLongNumbersAreComparedExactly(t *testing.T) {
	inBothOrders(t, 999_999_999, 1e9)
	inBothOrders(t, 1e8, 1e9)
	inBothOrders(t, 1e9, 0)
	inBothOrders(t, 999_999_989, 99_999_998)
	inBothOrders(t, 12_121_212, 121_212_121)
	// For each of these pairs, both orders start with the same 15 digits.
	inBothOrders(t, 88_888_889, 888_888_898)
	inBothOrders(t, 888_888_878, 88_888_887)
	largestNumber.Call(t, []int{111_111_110, 1, 111_111_112}).Returns("1111111121111111110")
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(500, 5) {
		maxDigits, digits := check.Pick(rng, 4, 9), check.Pick(rng, "0112", "8889", "0123456789")
		nums := problem.Slice(size, func(int) int {
			num, _ := strconv.Atoi(problem.String(rng, 1+rng.IntN(maxDigits), digits))
			return num
		})
		largestNumber.Call(t, nums).Returns(cmp.Or(strings.TrimLeft(bestOrder(nums), "0"), "0"))
	}
}

func TestManyNumbersAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 32, 8_000, "numbers") {
		ascending := problem.Slice(size, func(i int) int { return i * 10 / size })
		descending := problem.Reversed(ascending)
		expected := string(problem.Slice(size, func(i int) byte { return '0' + byte(descending[i]) }))
		for _, nums := range [][]int{problem.Shuffled(rng, ascending), ascending, descending} {
			largestNumber.Large(t, nums).Returns(expected)
		}
		largestNumber.Large(t, problem.Repeat(size, 7)).Returns(strings.Repeat("7", size))
	}
}

func inBothOrders(t *testing.T, a, b int) {
	t.Helper()
	expected := bestOrder([]int{a, b})
	largestNumber.Call(t, []int{a, b}).Returns(expected)
	largestNumber.Call(t, []int{b, a}).Returns(expected)
}

// bestOrder tries every order. They are all equally long, so they can be compared as strings.
func bestOrder(nums []int) (best string) {
	for i, num := range nums {
		best = max(best, strconv.Itoa(num)+bestOrder(slices.Concat(nums[:i], nums[i+1:])))
	}
	return best
}
