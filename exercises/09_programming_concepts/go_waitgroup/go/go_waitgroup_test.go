package health_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	. "exercises/09_programming_concepts/go_waitgroup/go"
	"kit/check"
	"kit/turns"
)

var errRefused = errors.New("connection refused")
var errDiskFull = errors.New("disk full")

func TestCheckAllKeepsTheOrderOfTheHosts(t *testing.T) {
	turns.Explore(t, 20, func(t *testing.T) {
		expectResults(t, []string{"db", "cache"}, nil, errRefused)
		expectResults(t, []string{"cache", "queue", "web", "cache"}, errRefused, errDiskFull, nil, errRefused)
		expectResults(t, []string{"web", "db"}, nil, nil)
		expectResults(t, nil)
	})
}

func TestCheckAllProbesConcurrently(t *testing.T) {
	expectConcurrentCalls(t, "CheckAll", func(hosts []string, visit func(string)) {
		CheckAll(hosts, func(host string) error {
			visit(host)
			return errRefused
		})
	})
}

func TestAPanicOnlyFailsItsOwnHost(t *testing.T) {
	turns.Explore(t, 1, func(t *testing.T) {
		for _, err := range CheckAll([]string{"db"}, func(string) error { panic("unexpected response") }) {
			check.ErrorIs(t, "the result of a probe that panics", err, ErrPanicked)
		}
	})
	turns.Explore(t, 100, func(t *testing.T) {
		expectResults(t, []string{"panics"}, ErrPanicked)
		expectResults(t, []string{"panics", "queue", "panics", "web"}, ErrPanicked, errDiskFull, ErrPanicked, nil)
		expectResults(t, []string{"db", "panics later", "cache", "panics"}, nil, ErrPanicked, errRefused, ErrPanicked)
	})
}

func TestCountVersionsCountsEveryResponse(t *testing.T) {
	versions := map[string]string{"a": "1.4", "b": "1.5", "c": "1.4", "d": ""}
	version := func(host string) string { return versions[host] }
	turns.Explore(t, 100, func(t *testing.T) {
		check.Equal(t, "CountVersions for hosts a, b, c, d and a, with the versions "+check.Show(versions),
			CountVersions([]string{"a", "b", "c", "d", "a"}, version), map[string]int{"1.4": 3, "1.5": 1, "": 1})
		check.Equal(t, "CountVersions without hosts", CountVersions(nil, version), nil)
	})
}

func TestCountVersionsAsksConcurrently(t *testing.T) {
	expectConcurrentCalls(t, "CountVersions", func(hosts []string, visit func(string)) {
		CountVersions(hosts, func(host string) string {
			visit(host)
			return "1.4"
		})
	})
}

func probe(host string) error {
	switch host {
	case "db":
		time.Sleep(3 * time.Second)
	case "cache":
		time.Sleep(time.Second)
		return errRefused
	case "queue":
		return errDiskFull
	case "panics":
		panic("unexpected response")
	case "panics later":
		time.Sleep(2 * time.Second)
		panic(errDiskFull)
	}
	return nil
}

func expectResults(t *testing.T, hosts []string, expected ...error) {
	t.Helper()
	check.Equal(t, "CheckAll("+check.Show(hosts)+")", CheckAll(hosts, probe), expected)
}

// expectConcurrentCalls checks rules 1 to 3 for a function that calls visit for each host.
func expectConcurrentCalls(t *testing.T, name string, run func(hosts []string, visit func(string))) {
	for _, count := range []int{1, 3, 130} {
		turns.Explore(t, 2, func(t *testing.T) {
			var hosts []string
			for i := range count {
				hosts = append(hosts, fmt.Sprint("web", i%100))
			}
			const latency = time.Hour + 7*time.Millisecond
			var visited turns.Log[string]
			start := time.Now()
			run(slices.Clone(hosts), func(host string) {
				visited.Add(host)
				time.Sleep(latency)
			})
			what := fmt.Sprintf("the duration of %s, if len(hosts) is %d and each takes %v", name, count, latency)
			check.Equal(t, what, time.Since(start), latency)
			check.AnyOrder(t, "the hosts that were called", visited.Events(), hosts)
		})
	}
}
