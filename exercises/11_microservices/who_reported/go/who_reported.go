// # Track live instances with heartbeats
//
// A process that crashes can't deregister itself. Instead, each instance of a service sends a heartbeat
// every few seconds, and an instance that stops reporting is presumed dead. Implement `Report` and
// `Present`. The time `now` never goes backward, and names are in lowercase.
//
// 1. `Present` returns the instances whose last heartbeat was less than 10 seconds ago.
// 2. The names are in alphabetical order.
// 3. No name appears twice.
//
// Example: "b" reports at second 0, "a" at 2 and "b" again at 8. At 11, both are present. At 12, only "b"
// is present, and at 18, neither is.
//
// Before you start: there is no background timer. How does a name drop off the list?
//
// How it's tested: the tests run the example, then send random heartbeats and compare the list with a
// model.

package heartbeat

import "time"

const Lease = 10 * time.Second

// A Registry is used by one goroutine.
type Registry struct {
	lastReport map[string]time.Time
}

func NewRegistry() *Registry {
	return &Registry{lastReport: map[string]time.Time{}}
}

func (r *Registry) Report(name string, now time.Time) {
	panic("step 1: record the time of this instance's heartbeat")
}

// Present returns the live instances, whose last heartbeat hasn't expired.
func (r *Registry) Present(now time.Time) []string {
	panic("step 2: list the instances with a recent heartbeat")
}
