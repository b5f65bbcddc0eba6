package health

import (
	"errors"
	"fmt"
	"sync"
)

// ErrPanicked is the result of a probe that panicked. You may wrap it to add details.
var ErrPanicked = errors.New("the probe panicked")

// CheckAll probes all hosts concurrently, and returns one result for each.
func CheckAll(hosts []string, probe func(host string) error) []error {
	results := make([]error, len(hosts))
	var group sync.WaitGroup
	for i, host := range hosts {
		group.Go(func() {
			defer func() {
				if cause := recover(); cause != nil {
					results[i] = fmt.Errorf("%w: %v", ErrPanicked, cause)
				}
			}()
			// No other goroutine uses this element, so it needs no lock.
			results[i] = probe(host)
		})
	}
	group.Wait()
	return results
}

// CountVersions asks all hosts concurrently which version they run, and counts the responses.
func CountVersions(hosts []string, version func(host string) string) map[string]int {
	counts := map[string]int{}
	var mu sync.Mutex
	var group sync.WaitGroup
	for _, host := range hosts {
		group.Go(func() {
			v := version(host)
			mu.Lock()
			defer mu.Unlock()
			counts[v]++
		})
	}
	group.Wait()
	return counts
}
