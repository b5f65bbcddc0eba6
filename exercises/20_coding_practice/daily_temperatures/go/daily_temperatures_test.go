package temperatures_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/daily_temperatures/go"
	"kit/check"
	"kit/problem"
)

var dailyTemperatures = problem.Func("dailyTemperatures", answer.UnderTest)

func TestNoWarmerDayReturnsZero(t *testing.T) {
	dailyTemperatures.Call(t, []int{30}).Returns([]int{0})
	dailyTemperatures.Call(t, []int{90, 50, 40}).Returns([]int{0, 0, 0})
}

func TestCountsTheDaysToTheFirstWarmerOne(t *testing.T) {
	dailyTemperatures.Call(t, []int{30, 60, 100}).Returns([]int{1, 1, 0})
}

func TestOneDayCanEndSeveralWaits(t *testing.T) {
	dailyTemperatures.Call(t, []int{55, 54, 53, 59}).Returns([]int{3, 2, 1, 0})
}

func TestEqualTemperatureIsNotWarmer(t *testing.T) {
	dailyTemperatures.Call(t, []int{64, 62, 63, 66, 66}).Returns([]int{3, 1, 1, 0, 0})
	dailyTemperatures.Call(t, []int{70, 70, 71}).Returns([]int{2, 1, 0})
}

func TestMatchesBruteForceOnRandomSlices(t *testing.T) {
	for rng, size := range check.Cases(300, 16) {
		temperatures := problem.Choices(rng, size, 30, 31, 50, 99, 100)
		waits := problem.Slice(size, func(day int) int {
			isWarmer := func(later int) bool { return later > temperatures[day] }
			return max(0, slices.IndexFunc(temperatures[day:], isWarmer))
		})
		dailyTemperatures.Call(t, temperatures).Returns(waits)
	}
}

func TestLongForecastsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "days") {
		cooling := problem.Slice(size, func(day int) int { return 99 - 70*day/size })
		dailyTemperatures.Large(t, append(cooling, 100)).Returns(problem.Reversed(problem.Range(0, size+1)))
		dailyTemperatures.Large(t, problem.Repeat(size, 70)).Returns(make([]int, size))
		dailyTemperatures.Large(t, problem.Repeat(size/2, 30, 31)).Returns(problem.Repeat(size/2, 1, 0))
	}
}
