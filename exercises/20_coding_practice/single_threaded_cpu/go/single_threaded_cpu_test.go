package cpu_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/single_threaded_cpu/go"
	"kit/check"
	"kit/problem"
)

var getOrder = problem.Func("getOrder", answer.UnderTest)

func TestRunsTheShortestWaitingJob(t *testing.T) {
	getOrder.Call(t, [][]int{{1, 1}}).Returns([]int{0})
	getOrder.Call(t, [][]int{{1, 5}, {2, 4}, {3, 1}}).Returns([]int{0, 2, 1})
}

func TestAJobThatArrivesAtThatMomentCounts(t *testing.T) {
	getOrder.Call(t, [][]int{{1, 2}, {2, 9}, {3, 1}}).Returns([]int{0, 2, 1})
	getOrder.Call(t, [][]int{{1, 2}, {2, 9}, {4, 1}}).Returns([]int{0, 1, 2})
}

func TestTheLowestIndexWinsATie(t *testing.T) {
	getOrder.Call(t, [][]int{{1, 5}, {3, 2}, {2, 2}}).Returns([]int{0, 1, 2})
}

func TestIdlesUntilTheNextArrival(t *testing.T) {
	getOrder.Call(t, [][]int{{20, 3}, {20, 2}, {1, 4}, {21, 1}}).Returns([]int{2, 1, 3, 0})
}

func TestMatchesASimulationOnRandomJobs(t *testing.T) {
	for rng, size := range check.Cases(500, 25) {
		tasks := problem.Slice(size, func(int) []int { return []int{1 + rng.IntN(5+2*size), 1 + rng.IntN(4)} })
		getOrder.Call(t, tasks).Returns(simulate(tasks))
	}
}

func TestLargeTimesAreFastEnough(t *testing.T) {
	getOrder.Call(t, [][]int{{1e9, 1e9}, {1e9, 1}, {1, 1}}).Returns([]int{2, 1, 0})
	getOrder.Call(t, problem.Repeat(6, []int{1e9, 1e9})).Returns(problem.Range(0, 6))
}

func TestManyJobsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.NLogN, 256, 50_000, "jobs") {
		indexes := problem.Range(0, size)

		everShorter := problem.Slice(size, func(i int) []int { return []int{i + 1, 1e9 - i} })
		getOrder.Large(t, everShorter).Returns(append([]int{0}, problem.Reversed(indexes[1:])...))

		everLonger := problem.Slice(size, func(i int) []int { return []int{1, i + 1} })
		getOrder.Large(t, everLonger).Returns(indexes)

		farApart := problem.Slice(size, func(i int) []int { return []int{1e9 - i*size/3 - 2*i, 1} })
		getOrder.Large(t, farApart).Returns(problem.Reversed(indexes))
	}

	// Only the last of 100,000 jobs is a little shorter, which a key that packs both numbers can miss.
	tasks := append(problem.Repeat(99_999, []int{1, 1e9}), []int{1, 1e9 - 1})
	getOrder.Large(t, tasks).Returns(append([]int{99_999}, problem.Range(0, 99_999)...))
}

func simulate(tasks [][]int) (order []int) {
	for now := 0; len(order) < len(tasks); {
		best := -1
		for i, task := range tasks {
			if task[0] <= now && !slices.Contains(order, i) && (best < 0 || task[1] < tasks[best][1]) {
				best = i
			}
		}
		if best < 0 {
			now++
			continue
		}
		order = append(order, best)
		now += tasks[best][1]
	}
	return order
}
