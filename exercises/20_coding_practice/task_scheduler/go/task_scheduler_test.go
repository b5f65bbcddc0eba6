package scheduler_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/task_scheduler/go"
	"kit/check"
	"kit/problem"
)

var leastInterval = problem.Func("leastInterval", answer.UnderTest)

const types = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

func TestIdlesDuringTheCooldown(t *testing.T) {
	leastInterval.Call(t, []byte("AAAB"), 2).Returns(7)
	leastInterval.Call(t, []byte("ZZZ"), 100).Returns(203)
}

func TestDoesNotIdleAfterTheLastTask(t *testing.T) {
	leastInterval.Call(t, []byte("A"), 5).Returns(1)
}

func TestSeveralTypesMayBeTheMostFrequent(t *testing.T) {
	leastInterval.Call(t, []byte("AAABBB"), 2).Returns(8)
	leastInterval.Call(t, []byte(types+types), 30).Returns(57)
}

func TestMayNeedNoIdleSlots(t *testing.T) {
	leastInterval.Call(t, []byte("AAA"), 0).Returns(3)
	leastInterval.Call(t, []byte("AABBCCD"), 1).Returns(7)
}

func TestMatchesASimulationOnRandomTasks(t *testing.T) {
	for rng, size := range check.Cases(600, 60) {
		tasks := []byte(problem.String(rng, size, check.Pick(rng, "AABCZ", "ABCDEFG", types)))
		n := rng.IntN(check.Pick(rng, 4, 8, 30))
		leastInterval.Call(t, tasks, n).Returns(simulate(tasks, n))
	}
}

func TestLongSchedule(t *testing.T) {
	leastInterval.Large(t, []byte(strings.Repeat("AZ", 700)+"B"), 100).Returns(699*101 + 2)
}

func TestManyTasksAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 208, 52_000, "tasks") {
		each := size / 26
		tasks := []byte(strings.Repeat(types, each))
		leastInterval.Large(t, problem.Sorted(tasks), 27).Returns((each-1)*28 + 26)
		leastInterval.Large(t, tasks, 2).Returns(len(tasks))
		leastInterval.Large(t, problem.Repeat[byte](size, 'Q'), 1).Returns(2*size - 1)
	}
}

// simulate runs the available type with the most remaining tasks in each slot, which is optimal.
func simulate(tasks []byte, n int) (slot int) {
	var remaining, availableAt [len(types)]int
	for _, task := range tasks {
		remaining[task-'A']++
	}
	for ; problem.Sum(remaining[:]) > 0; slot++ {
		best, most := 0, 0
		for i, count := range remaining {
			if count > most && availableAt[i] <= slot {
				best, most = i, count
			}
		}
		if most > 0 {
			remaining[best]--
			availableAt[best] = slot + n + 1
		}
	}
	return slot
}
