package profiler

import (
	"strconv"
	"strings"
)

func exclusiveTime(n int, logs []string) []int {
	totals := make([]int, n)
	var stack []int // The functions of the active calls.
	previous := 0
	for _, entry := range logs {
		function, isStart, now := parse(entry)

		// Since the previous entry, only the call on top has been running its own code.
		if len(stack) > 0 {
			totals[stack[len(stack)-1]] += now - previous
		}
		previous = now

		if isStart {
			stack = append(stack, function)
		} else {
			stack = stack[:len(stack)-1]
		}
	}
	return totals
}

// parse returns an entry's time as an instant. The log is valid, so the conversions can't fail.
func parse(entry string) (function int, isStart bool, instant int) {
	fields := strings.Split(entry, ":")
	function, _ = strconv.Atoi(fields[0])
	isStart = fields[1] == "start"
	instant, _ = strconv.Atoi(fields[2])
	if !isStart {
		instant++ // The end of one time unit is the beginning of the next.
	}
	return function, isStart, instant
}
