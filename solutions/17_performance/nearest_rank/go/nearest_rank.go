package percentile

import (
	"slices"
	"time"
)

func Percentile(values []time.Duration, percent int) (latency time.Duration, ok bool) {
	if len(values) == 0 {
		return 0, false
	}
	sorted := slices.Clone(values)
	slices.Sort(sorted)
	rank := (len(values)*percent + 99) / 100 // Rounds up without floating point.
	return sorted[max(rank, 1)-1], true
}
