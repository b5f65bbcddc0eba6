// Package turns makes concurrency bugs fail on every run.
//
// [Explore] runs a scenario under many schedules, each in a [testing/synctest] bubble. The bubble's
// clock is fake: it jumps to the next timer once every goroutine is blocked. When backlings builds
// tests that import this package, it turns on the race detector and inserts a call to [Yield] before
// each statement of the answer. Plain `go test` does neither, so it finds fewer bugs.
//
//	turns.Explore(t, 20, func(t *testing.T) {
//		q := NewQueue()
//		pop := turns.Start(q.Pop)
//		pop.Blocks(t, "Pop on an empty queue")
//		q.Push(7)
//		check.Equal(t, "Pop", pop.Returns(t, "Pop after Push(7)"), 7)
//	})
//
// # Writing a scenario
//
//   - Create channels, contexts and timers inside the scenario. Don't use sockets, t.Run or t.Parallel.
//   - Avoid t.Context, because its cancellation at the end of the scenario hides leaks.
//   - Call [Settle] instead of synctest.Wait, which hangs while a goroutine waits for a mutex.
//   - Settle doesn't synchronize memory, so share state through a [Log], a channel or an atomic.
//   - The clock can't advance while a goroutine waits for a mutex. If time passes in a scenario, the
//     statement must say, "Don't sleep or block while holding a lock."
//   - Put fakes in _test.go files. Reports treat the directory's other files as the answer.
//   - Use about 5 schedules if the scenario dictates the order of events, and 200 or more if calls race.
package turns

import (
	"path"
	"reflect"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// watchdogInterval only affects how soon a stuck scenario is noticed, never the verdict.
const watchdogInterval = 25 * time.Millisecond

// answerDir is the directory of the code under test, as it appears in stack dumps.
var answerDir string

// Explore runs scenario once for each of the given number of schedules, and ends the test at the
// first failure. It also fails if the scenario deadlocks, spins or leaves goroutines behind.
func Explore(t *testing.T, schedules int, scenario func(t *testing.T)) {
	t.Helper()
	entry := reflect.ValueOf(scenario).Pointer()
	file, _ := runtime.FuncForPC(entry).FileLine(entry)
	answerDir = path.Dir(file)
	for seed := range schedules {
		// A failed assertion usually strands goroutines too, which isn't worth a second report.
		if report := run(t, seed, scenario); report != "" && !t.Failed() {
			t.Error(report)
		}
		if t.Failed() {
			if seed > 0 {
				t.Logf("Schedule %d of %d failed, so the bug depends on the order in which goroutines run.",
					seed+1, schedules)
			}
			t.FailNow()
		}
	}
}

// run runs one schedule, and returns a report if its goroutines don't finish. Nothing can stop
// those goroutines, so they stay blocked until the process exits.
func run(t *testing.T, seed int, scenario func(t *testing.T)) string {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	startSchedule(seed)
	defer stopSchedule()

	ended := make(chan error, 1)
	go func() {
		defer func() { ended <- blockedError(recover()) }()
		synctest.Test(t, scenario)
	}()

	// synctest doesn't notice a deadlock that involves a mutex, so watch from outside the bubble.
	for {
		before := steps()
		select {
		case err := <-ended:
			if err == nil {
				return ""
			}
			if now := takeSnapshot(); now.understood {
				return diagnose(now)
			}
			return err.Error()
		case <-time.After(watchdogInterval):
			if steps() != before {
				continue
			}
			if now := takeSnapshot(); now.understood && now.idle && len(ended) == 0 {
				return diagnose(now)
			}
		}
	}
}

// blockedError returns the error with which synctest reports blocked goroutines, and resumes any
// other panic.
func blockedError(recovered any) error {
	err, ok := recovered.(error)
	if recovered != nil && !(ok && strings.HasPrefix(err.Error(), "deadlock")) {
		panic(recovered)
	}
	return err
}
