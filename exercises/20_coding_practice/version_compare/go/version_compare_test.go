package version_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/version_compare/go"
	"kit/check"
	"kit/problem"
)

var compareVersion = problem.Func("compareVersion", answer.UnderTest)

func bothOrders(t *testing.T, a, b string, expected int) {
	t.Helper()
	compareVersion.Call(t, a, b).Returns(expected)
	compareVersion.Call(t, b, a).Returns(-expected)
}

func TestComparesNumerically(t *testing.T) {
	bothOrders(t, "1.9", "1.10", -1)
	bothOrders(t, "2.0", "1.2147483647", 1)
	bothOrders(t, "1.2147483646", "1.2147483647", -1)
}

func TestIgnoresLeadingZeros(t *testing.T) {
	bothOrders(t, "01.002", "1.2", 0)
	bothOrders(t, "1.010", "1.10", 0)
}

func TestMissingComponentsAreZero(t *testing.T) {
	bothOrders(t, "1", "1.0.00", 0)
	bothOrders(t, "1", "1.0.1", -1)
}

func TestMatchesTheModelOnRandomVersions(t *testing.T) {
	for rng, size := range check.Cases(300, 4) {
		version := func(length int) (string, []int) {
			numbers := problem.Choices(rng, 4, 0, 0, 1, 1, 2, 10)
			clear(numbers[length:])
			parts := problem.Slice(length, func(i int) string { return check.Pick(rng, "", "0") + strconv.Itoa(numbers[i]) })
			return strings.Join(parts, "."), numbers
		}
		a, x := version(size)
		b, y := version(1 + rng.IntN(4))
		bothOrders(t, a, b, slices.Compare(x, y))
	}
}

func TestLongVersionsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 256_000, "components") {
		compareVersion.Large(t, strings.Repeat("1.", size-1)+"2", strings.Repeat("01.", size-1)+"3").Returns(-1)
		long := "1." + strings.Repeat("0.", size-2) + "1"
		compareVersion.Large(t, "1", long).Returns(-1)
		compareVersion.Large(t, long, "1").Returns(1)
	}
}
