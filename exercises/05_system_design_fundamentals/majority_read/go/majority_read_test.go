package quorum_test

import (
	"fmt"
	"slices"
	"testing"

	. "exercises/05_system_design_fundamentals/majority_read/go"
	"kit/check"
)

// writes is ordered from oldest to newest.
var writes = []Versioned{
	{Value: 0, Counter: 0, Writer: "B"},
	{Value: 10, Counter: 1, Writer: "C"},
	{Value: 7, Counter: 2, Writer: "A"},
	{Value: -3, Counter: 2, Writer: "B"},
	{Value: 7, Counter: 2, Writer: "Z"},
	{Value: 0, Counter: 10, Writer: "A"},
	{Value: 4, Counter: 1 << 63, Writer: "A"},
}

const silent = -1

// checkRead takes an index into writes for each replica.
func checkRead(t *testing.T, replicas ...int) {
	responses, count := make([]*Versioned, len(replicas)), 0
	for i, index := range replicas {
		if index != silent {
			write := writes[index]
			responses[i] = &write
			count++
		}
	}
	what := "Read(" + check.Show(responses) + ")"
	defer check.ReportPanic(t, what)
	actual, err := Read(responses)
	what += fmt.Sprintf("\n%d of %d replicas responded", count, len(replicas))
	if 2*count <= len(replicas) {
		check.ErrorIs(t, what, err, ErrUnavailable)
		return
	}
	check.NoError(t, what, err)
	check.Equal(t, what, actual, writes[slices.Max(replicas)])
}

func TestAReadNeedsAQuorum(t *testing.T) {
	checkRead(t, 1, silent, 1)
	checkRead(t, silent, 1, silent)
	checkRead(t, 1, 1, silent, silent)
	checkRead(t)
}

func TestTheNewestWriteWins(t *testing.T) {
	checkRead(t, silent, silent, 1, 1, 2)
	checkRead(t, 0)
}

func TestTheWriterBreaksTies(t *testing.T) {
	checkRead(t, 2, 3)
	checkRead(t, 3, 4, 2)
}

func TestMatchesTheModelOnRandomResponses(t *testing.T) {
	for rng, size := range check.Cases(1500, 9) {
		replicas := make([]int, size)
		for i := range replicas {
			replicas[i] = max(silent, rng.IntN(len(writes)+3)-3)
		}
		checkRead(t, replicas...)
	}
}
