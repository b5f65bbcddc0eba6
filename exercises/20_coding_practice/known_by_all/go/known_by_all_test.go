package celebrity_test

import (
	"testing"

	answer "exercises/20_coding_practice/known_by_all/go"
	"kit/check"
	"kit/problem"
)

var solution = problem.Func("solution(knows)(%s), where knows(a, b) reads row a and column b of\n%s", func(n int, matrix [][]int) int {
	calls := 0
	return answer.UnderTest(func(a, b int) bool {
		if min(a, b) < 0 || max(a, b) >= n {
			problem.Reject("called knows(%d, %d), but the people are numbered from 0 to %d", a, b, n-1)
		}
		if calls++; calls > 5*n {
			problem.OverBudget("called knows more than %d times", 5*n)
		}
		return matrix[a][b] == 1
	})(n)
})

func search(t *testing.T, n int, knows func(a, b int) bool) {
	t.Helper()
	matrix, knownBy, celebrity := make([][]int, n), make([]int, n), -1
	for a := range n {
		matrix[a] = make([]int, n)
		for b := range n {
			if a == b || knows(a, b) {
				matrix[a][b] = 1
				knownBy[b]++
			}
		}
	}
	for a := range n {
		if knownBy[a] == n && problem.Sum(matrix[a]) == 1 {
			celebrity = a
		}
	}
	solution.Call(t, n, matrix).Returns(celebrity)
}

func TestAllSmallGroups(t *testing.T) {
	for n := 2; n <= 3; n++ {
		for bits := range 1 << (n * n) {
			search(t, n, func(a, b int) bool { return bits>>(a*n+b)&1 == 1 })
		}
	}
}

func TestRandomGroups(t *testing.T) {
	for rng, size := range check.Cases(300, 4) {
		n := size + 3
		star, flipped := rng.IntN(n), rng.IntN(n*n)
		search(t, n, func(a, b int) bool { return (b == star || a != star && rng.IntN(2) == 0) != (a*n+b == flipped) })
	}
}

func TestMakesFewCalls(t *testing.T) {
	search(t, 100, func(a, b int) bool { return a < b })
	search(t, 100, func(a, b int) bool { return a > b })
	search(t, 100, func(a, b int) bool { return b == 99 })
	search(t, 100, func(a, b int) bool { return a != 98 })
}
