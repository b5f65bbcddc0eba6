package profiler_test

import (
	"fmt"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/exclusive_time_of_functions/go"
	"kit/check"
	"kit/problem"
)

var exclusiveTime = problem.Func("exclusiveTime", answer.UnderTest)

func start(function, time int) string { return fmt.Sprintf("%d:start:%d", function, time) }
func end(function, time int) string   { return fmt.Sprintf("%d:end:%d", function, time) }

func TestEndTimeIsInclusive(t *testing.T) {
	exclusiveTime.Call(t, 1, []string{"0:start:3", "0:end:5"}).Returns([]int{3})
	exclusiveTime.Call(t, 2, []string{"1:start:0", "1:end:0"}).Returns([]int{0, 1})
}

func TestExcludesNestedCalls(t *testing.T) {
	exclusiveTime.Call(t, 2, []string{"0:start:0", "1:start:3", "1:end:5", "0:end:7"}).Returns([]int{5, 3})
}

func TestRecursionCountsOnce(t *testing.T) {
	exclusiveTime.Call(t, 1, []string{"0:start:0", "0:start:2", "0:end:5", "0:end:6"}).Returns([]int{7})
}

func TestIdleTimeCountsForNoFunction(t *testing.T) {
	exclusiveTime.Call(t, 2, []string{"0:start:1", "0:end:2", "1:start:7", "1:end:9"}).Returns([]int{2, 3})
}

func TestIDsMayHaveSeveralDigits(t *testing.T) {
	exclusiveTime.Call(t, 100, []string{"99:start:9", "99:end:10"}).Returns(append(make([]int, 99), 2))
}

func TestMatchesASimulationOnRandomLogs(t *testing.T) {
	for rng, size := range check.Cases(300, 25) {
		var logs []string
		var stack []int
		totals := make([]int, 12)
		for time := 0; time < size || len(stack) > 0; time++ {
			if time == 0 || time < size && rng.IntN(5) < 2 {
				function := check.Pick(rng, 0, 1, 2, 11)
				stack, logs = append(stack, function), append(logs, start(function, time))
			}
			if len(stack) == 0 {
				continue
			}

			running := stack[len(stack)-1]
			totals[running]++
			if rng.IntN(5) < 2 {
				stack, logs = stack[:len(stack)-1], append(logs, end(running, time))
			}
		}
		exclusiveTime.Call(t, 12, logs).Returns(totals)
	}
}

func TestLongCallsAreFastEnough(t *testing.T) {
	logs := []string{"0:start:0", "1:start:400000000", "1:end:600000000", "0:end:1000000000"}
	exclusiveTime.Large(t, 2, logs).Times(100).Returns([]int{800_000_000, 200_000_001})
}

func TestDeepCallsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 100, 50_000, "nested calls") {
		// Two functions call each other. Each call runs for one unit at its start and one at its end.
		depth := size / 2 * 2
		starts := problem.Slice(depth, func(i int) string { return start(i%2, i) })
		ends := problem.Slice(depth, func(i int) string { return end((i+1)%2, depth+i) })
		exclusiveTime.Large(t, 2, slices.Concat(starts, ends)).Returns([]int{depth, depth})
	}
}
