// # Concurrent health checks with goroutines and WaitGroup
//
// A status page checks 40 servers one after another, so it takes as long as all of the checks
// combined. Implement `CheckAll` and `CountVersions` so that they only take as long as the slowest one.
//
// 1. Both functions call their callback once for each element of `hosts`, even if a host is repeated.
// 2. All of those calls run concurrently, however many there are.
// 3. Both functions return as soon as every call has finished, and no earlier.
// 4. `CheckAll` returns the errors in the order of `hosts`, with nil for a healthy host.
// 5. If `probe` panics, that host's error is `ErrPanicked`, and the other hosts are unaffected.
// 6. `CountVersions` returns the number of calls that returned each version. `version` never panics.
// 7. Don't sleep or block while holding a lock. Both callbacks are slow, so calling one counts.
//
// Example: the probe of "db" succeeds after 3 s, and the probe of "cache" fails after 1 s.
// `CheckAll([]string{"db", "cache"}, probe)` returns nil and the cache's error, after 3 s.
//
// How it's tested: the tests use a fake clock, so slow hosts cost no real time. They run your
// goroutines in many different orders, and report deadlocks, goroutine leaks and data races.

package health

import "errors"

// ErrPanicked is the result of a probe that panicked. You may wrap it to add details.
var ErrPanicked = errors.New("the probe panicked")

// CheckAll probes all hosts concurrently, and returns one result for each.
func CheckAll(hosts []string, probe func(host string) error) []error {
	panic("step 1: start a goroutine for each host, and wait for all of them")
}

// CountVersions asks all hosts concurrently which version they run, and counts the responses.
func CountVersions(hosts []string, version func(host string) string) map[string]int {
	panic("step 2: collect the goroutines' results in one map")
}
