package assignor_test

import (
	"fmt"
	"slices"
	"testing"

	. "exercises/08_message_brokers/share_of_partitions/go"
	"kit/check"
)

func checkShares(t *testing.T, members []string, partitions int) {
	expected, next := map[string][]int{}, 0
	for i, member := range slices.Sorted(slices.Values(members)) {
		expected[member] = nil
		for dealt := i; dealt < partitions; dealt += len(members) {
			expected[member] = append(expected[member], next)
			next++
		}
	}
	what := fmt.Sprintf("Shares(%s, %d)", check.Show(members), partitions)
	defer check.ReportPanic(t, what)
	passed := slices.Clone(members)
	check.Equal(t, what, Shares(passed, partitions), expected)
	check.Equal(t, "the caller's slice after "+what, passed, members)
}

func TestTheFirstMembersGetTheExtraPartitions(t *testing.T) {
	checkShares(t, []string{"m1", "m2"}, 4)
	checkShares(t, []string{"m1", "m2", "m3"}, 5)
}

func TestTheJoinOrderDoesNotMatter(t *testing.T) {
	checkShares(t, []string{"m3", "m1", "m2"}, 5)
}

func TestIdleMembersAndEmptyGroups(t *testing.T) {
	checkShares(t, []string{"m1", "m2", "m3"}, 2)
	checkShares(t, []string{"m1"}, 0)
	checkShares(t, nil, 3)
}

func TestMatchesTheModelOnAllSmallGroups(t *testing.T) {
	members := []string{"m2", "m10", "Z", "m1", "é", "a"}
	for count := range len(members) + 1 {
		for partitions := range 21 {
			checkShares(t, members[:count], partitions)
		}
	}
}
