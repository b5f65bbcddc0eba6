package roundrobin_test

import (
	"fmt"
	"math"
	"slices"
	"testing"

	. "exercises/02_operating_systems/time_slices/go"
	"kit/check"
)

func checkSchedule(t *testing.T, work []int64, quantum int64) {
	var expected []Turn
	for done := int64(0); len(work) > 0 && done < slices.Max(work); done += quantum {
		for task, ticks := range work {
			if ticks > done {
				expected = append(expected, Turn{Task: task, Ticks: min(ticks-done, quantum)})
			}
		}
	}
	what := fmt.Sprintf("Schedule(%s, %d)", check.Show(work), quantum)
	defer check.ReportPanic(t, what)
	passed := slices.Clone(work)
	check.Equal(t, what, Schedule(passed, quantum), expected)
	check.Equal(t, "the caller's slice after "+what, passed, work)
}

func TestTasksTakeTurns(t *testing.T) {
	checkSchedule(t, []int64{5, 3, 1}, 2)
}

func TestEachTurnIsASeparateEntry(t *testing.T) {
	checkSchedule(t, []int64{5}, 2)
	checkSchedule(t, []int64{12e9, 1}, 5e9)
}

func TestATaskWithoutWorkGetsNoTurn(t *testing.T) {
	checkSchedule(t, []int64{0, 1, 0}, 2)
	checkSchedule(t, []int64{2, 4}, 2)
	checkSchedule(t, nil, 1)
}

func TestMatchesTheModelOnRandomTasks(t *testing.T) {
	for rng, size := range check.Cases(200, 15) {
		work := make([]int64, size)
		for i := range work {
			work[i] = rng.Int64N(12)
		}
		checkSchedule(t, work, 1+rng.Int64N(5))
	}
	checkSchedule(t, []int64{math.MaxInt64, 3}, math.MaxInt64)
}
