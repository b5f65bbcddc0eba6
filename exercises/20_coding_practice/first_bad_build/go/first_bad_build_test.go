package bisect_test

import (
	"math"
	"testing"

	answer "exercises/20_coding_practice/first_bad_build/go"
	"kit/problem"
)

var firstBadVersion = problem.Func("firstBadVersion(%s), where the versions from %s on are bad", func(n, firstBad int) int {
	calls := 0
	return answer.UnderTest(n, func(version int) bool {
		if calls++; calls > 100 {
			problem.OverBudget("called isBadVersion more than 100 times")
		}
		return version >= firstBad
	})
})

func TestFindsTheFirstBadVersion(t *testing.T) {
	firstBadVersion.Call(t, 10, 7).Returns(7)
}

func TestEveryCaseWithFewVersions(t *testing.T) {
	for n := 1; n <= 20; n++ {
		for bad := 1; bad <= n; bad++ {
			firstBadVersion.Call(t, n, bad).Returns(bad)
		}
	}
}

func TestMakesFewCalls(t *testing.T) {
	const n = math.MaxInt32
	for _, bad := range []int{1, 2, 1_000, 123_456_789, 1 << 30, 1<<30 + 1, 1_999_999_999, n - 1, n} {
		firstBadVersion.Call(t, n, bad).Returns(bad)
	}
}
