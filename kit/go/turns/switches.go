package turns

import (
	"slices"
	"strings"
)

// maxSwitches is the number of switches that a failure shows.
const maxSwitches = 3

// A point is a place in the answer where goroutines can switch.
type point struct {
	name string
	// missed is the most steps that other goroutines took during a pause here, in this schedule.
	missed uint64
}

// points has the points that the scenario has reached in any schedule. It is unsynchronized, like
// schedule, and it is an array because the race detector would see a map or an append.
var points struct {
	all   [256]point
	count int
}

//go:norace
func forgetPoints() { points.count = 0 }

//go:norace
func reachedPoints() []point {
	copied := points
	return copied.all[:copied.count]
}

//go:norace
func recordPoint(name string, missed uint64) {
	count := points.count
	for i := range count {
		if p := &points.all[i]; p.name == name {
			p.missed = max(p.missed, missed)
			return
		}
	}
	if count < len(points.all) {
		points.all[count] = point{name, missed}
		points.count = count + 1
	}
}

// describeSwitches says where the last schedule interrupted the answer.
func describeSwitches() string {
	switches := slices.DeleteFunc(reachedPoints(), func(p point) bool { return p.missed == 0 })
	if len(switches) == 0 {
		return ""
	}
	slices.SortStableFunc(switches, func(a, b point) int { return int(b.missed) - int(a.missed) })
	lines := []string{"\nIt switched to another goroutine here:"}
	if len(switches) > maxSwitches {
		lines[0], switches = "\nIt switched goroutines in several places, and paused longest here:", switches[:maxSwitches]
	}
	for _, p := range switches {
		lines = append(lines, p.name)
	}
	return strings.Join(lines, "\n  ")
}
