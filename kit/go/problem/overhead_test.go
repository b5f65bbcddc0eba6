package problem

import (
	"testing"

	"kit/check"
)

func TestQuadraticWithOverheadSeparatesQuadraticFromCubic(t *testing.T) {
	const small, large = 64, 3_000
	passes := func(rule Complexity, nanoseconds func(n float64) float64) bool {
		predicted := nanoseconds(small) / rule.Work(small) * rule.Work(large)
		return nanoseconds(large) <= slack*predicted
	}
	quadratic := func(n float64) float64 { return n * n }
	cubic := func(n float64) float64 { return 80_000 + 5*n*n + n*n*n/12 }

	check.Equal(t, "a cubic answer under Quadratic", passes(Quadratic, cubic), true)
	check.Equal(t, "a cubic answer", passes(QuadraticWithOverhead, cubic), false)
	check.Equal(t, "a quadratic answer without a fixed cost", passes(QuadraticWithOverhead, quadratic), true)
}
