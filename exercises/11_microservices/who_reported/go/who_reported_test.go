package heartbeat_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	. "exercises/11_microservices/who_reported/go"
	"kit/check"
)

var start = time.Date(2025, 3, 1, 11, 59, 55, 0, time.UTC)

func TestAnInstanceExpiresTenSecondsAfterItsLastHeartbeat(t *testing.T) {
	const reports = `"b" reports at 0s, "a" at 2s and "b" at 8s`
	defer check.ReportPanic(t, reports)
	r := NewRegistry()
	r.Report("b", start)
	r.Report("a", start.Add(2*time.Second))
	r.Report("b", start.Add(8*time.Second))
	check.AnyOrder(t, reports+": Present at 11s", r.Present(start.Add(11*time.Second)), []string{"a", "b"})
	check.AnyOrder(t, reports+": Present at 12s", r.Present(start.Add(12*time.Second)), []string{"b"})
	check.AnyOrder(t, reports+": Present at 18s", r.Present(start.Add(18*time.Second)), nil)
}

func TestNamesAreInAlphabeticalOrder(t *testing.T) {
	r := NewRegistry()
	for _, name := range strings.Fields("web db queue api search cache mail auth dbproxy orders cart feed") {
		r.Report(name, start)
		for range 20 {
			if names := r.Present(start); !slices.IsSorted(names) {
				// The order may come from a map, so it stays out of the failure message.
				fmt.Println("Present returned", check.Show(names))
				check.Fail(t, `Present after reports from "web", "db", "queue" and so on`,
					"the names in alphabetical order, on every call", "another order")
			}
		}
	}
}

func TestMatchesTheModelOnRandomHeartbeats(t *testing.T) {
	var history check.History
	defer history.ReportPanic(t)
	for rng, size := range check.Cases(200, 30) {
		history = check.History{}
		r, expires, now := NewRegistry(), map[string]time.Duration{}, time.Duration(0)
		for range size {
			now += check.Pick(rng, 0, 300*time.Millisecond, time.Second, 5*time.Second, 10*time.Second-1)
			if rng.IntN(2) == 0 {
				name := check.Pick(rng, "a", "ab", "b", "c")
				history.Add("Report(%q) at %v", name, now)
				r.Report(name, start.Add(now))
				expires[name] = now + 10*time.Second
				continue
			}
			maps.DeleteFunc(expires, func(_ string, at time.Duration) bool { return at <= now })
			what := history.Add("Present at %v", now)
			actual := slices.Sorted(slices.Values(r.Present(start.Add(now))))
			check.Equal(t, what, actual, slices.Sorted(maps.Keys(expires)))
		}
	}
}
