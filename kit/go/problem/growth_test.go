package problem

import (
	"testing"
	"time"

	"kit/check"
)

// judgeModel judges an answer with two calls: a linear one, and one whose nanoseconds model gives for a
// size. It returns the failure, and the largest size.
func judgeModel(model func(n int) int) (failure string, largest int) {
	g := growth{Linear, "values", func(size int, next *trial) {
		largest = max(largest, size)
		next.times = []time.Duration{time.Duration(100 * size), time.Duration(model(size))}
		for i, allowed := range next.limits {
			if next.times[i] > allowed.limit {
				next.failure = allowed.exceeded
			}
		}
	}}
	failure = g.check(1_000, 128_000)
	return failure, largest
}

func TestALinearAnswerPassesWithAnyConstant(t *testing.T) {
	for constant, expected := range map[int]int{1: 128_000, 2_000: 128_000, 10_000: 32_000} {
		failure, largest := judgeModel(func(n int) int { return constant * n })
		check.Equal(t, "the failure", failure, "")
		check.Equal(t, "the largest size", largest, expected)
	}
}

func TestACheapQuadraticTermFailsAndShowsBothSizes(t *testing.T) {
	failure, _ := judgeModel(func(n int) int { return 200*n + n*n/30 })
	check.Equal(t, "the failure", failure, `The time grows too fast.
    1,000 values: 0.23 ms
  128,000 values: over 299 ms
O(n) would take about 30 ms.`)
}

func TestAnExpensiveQuadraticAnswerFailsAtTheSmallerSizes(t *testing.T) {
	failure, largest := judgeModel(func(n int) int { return 50 * n * n })
	check.Equal(t, "whether it fails", failure != "", true)
	check.Equal(t, "the largest size", largest, 8_000)
}

func TestALinearAnswerPassesIfTheClockIsTooCoarseForTheSmallInputs(t *testing.T) {
	const tick = 15_625_000
	failure, _ := judgeModel(func(n int) int { return 2_000 * n / tick * tick })
	check.Equal(t, "the failure", failure, "")
}

func TestOneSlowRunIsNotAFailure(t *testing.T) {
	stall := int(10 * time.Second)
	failure, _ := judgeModel(func(n int) int {
		if n < 128_000 {
			return n
		}
		defer func() { stall = 0 }()
		return n + stall
	})
	check.Equal(t, "the failure", failure, "")
}

func TestGrowthReportsAWrongResultAsItIs(t *testing.T) {
	failsWith(t, "f(10)\nexpected: 0\nactual:   10", func(t testing.TB) {
		for _, size := range Growth(t, Linear, 10, 100, "values") {
			identity.Large(t, size).Returns(0)
		}
	})
}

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
