package problem

import (
	"testing"

	"kit/check"
)

func TestIntervalUnionMergesOnlyAtASharedPoint(t *testing.T) {
	intervals := [][]int{{8, 8}, {0, 5}, {2, 3}, {5, 7}, {8, 8}}
	check.Equal(t, "the union", IntervalUnion(intervals), [][]int{{0, 7}, {8, 8}})
}
