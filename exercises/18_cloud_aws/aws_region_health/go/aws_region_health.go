// # Region health checks with a failure threshold
//
// A single dropped packet shouldn't trigger a regional failover, and a single successful response
// shouldn't trigger a failback. Write `Check`, which takes the result of a health check and reports
// whether the region is now considered healthy. The threshold is at least 1.
//
// 1. A region starts out healthy.
// 2. It becomes unhealthy after `threshold` consecutive failed checks.
// 3. It becomes healthy again after `threshold` consecutive successful checks.
//
// Example: the threshold is 3, + is true and - is false.
//
// ```
// checks    --+---++-+++
// results   +++++------+
// ```
//
// Before you start: rules 2 and 3 mirror each other. What single counter can serve both?
//
// How it's tested: examples, and every sequence of ten checks for thresholds from 1 to 4, are compared
// with a model.

package health

type Health struct {
	threshold int
	healthy   bool
	streak    int
}

func New(threshold int) *Health {
	return &Health{threshold: threshold, healthy: true}
}

func (h *Health) Check(ok bool) bool {
	panic("step 1: count consecutive checks that contradict the state")
}
