package tasks_test

import (
	"slices"
	"testing"

	. "exercises/01_data_structures/ready_tasks/go"
	"kit/check"
)

func expect(t *testing.T, needs [][]int, done []bool, expected ...int) {
	t.Helper()
	arguments := func() string { return "needs = " + check.Show(needs) + ", done = " + check.Show(done) }
	before := arguments()
	what := "Ready with " + before
	defer check.ReportPanic(t, what)
	check.Equal(t, what, Ready(needs, done), expected)
	if after := arguments(); after != before {
		check.Fail(t, "the arguments after the call (rule 4)", before, after)
	}
}

func TestATaskWaitsForAllOfItsDependencies(t *testing.T) {
	expect(t, [][]int{{}, {0, 2}, {0}, {}}, []bool{true, false, false, false}, 2, 3)
}

func TestAFinishedTaskIsNotReady(t *testing.T) {
	expect(t, [][]int{{}, {0}}, []bool{true, true})
}

func TestUnusualDependencyLists(t *testing.T) {
	expect(t, [][]int{{0}, {2, 2}, {0}}, []bool{false, false, true}, 1)
	expect(t, nil, nil)
}

func TestManyTasksAreInAscendingOrder(t *testing.T) {
	needs, done := slices.Repeat([][]int{{299}}, 300), make([]bool, 300)
	needs[3], needs[20], needs[100], needs[299], done[270] = nil, nil, []int{270}, nil, true
	expect(t, needs, done, 3, 20, 100, 299)
}

func TestRandomGraphs(t *testing.T) {
	for rng, size := range check.Cases(500, 10) {
		needs, done, expected := make([][]int, size), make([]bool, size), []int{}
		for range size {
			done[rng.IntN(size)] = true
		}
		for task := range size {
			ready := !done[task]
			for i := range rng.IntN(5) {
				needs[task] = append(needs[task], rng.IntN(size))
				ready = ready && done[needs[task][i]]
			}
			if ready {
				expected = append(expected, task)
			}
		}
		expect(t, needs, done, expected...)
	}
}
