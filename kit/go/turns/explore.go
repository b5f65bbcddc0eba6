// Package turns makes concurrency bugs fail on every run.
//
// [Explore] runs a scenario under many schedules, each in a [testing/synctest] bubble. The bubble's
// clock is fake: it jumps to the next timer once every goroutine is blocked. When backlings builds
// tests that import this package, it turns on the race detector and inserts a call to [Yield] before
// each statement of the answer, and after each call in the middle of one. Plain `go test` does neither,
// so it finds fewer bugs.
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
//   - Race the calls that fail or are canceled too. If none of them waits, [Atomic] checks the results.
//   - Call [Stall] where the answer has to keep waiting.
//   - Call [DelayNextLock] to let time pass between the start of a call and its critical section.
package turns

import (
	"path"
	"reflect"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"kit/events"
)

// watchdogInterval only affects how soon a stuck scenario is noticed, never the verdict.
const watchdogInterval = 25 * time.Millisecond

// answerDir is the directory of the code under test, as it appears in stack dumps.
var answerDir string

// Explore runs scenario once for each of the given number of schedules, and ends the test at the
// first failure. It also fails if the scenario deadlocks, spins or leaves goroutines behind.
func Explore(t *testing.T, schedules int, scenario func(t *testing.T)) {
	t.Helper()
	explore(t, schedules, scenario, scenario)
}

// explore looks for the answer next to the file that defines testFunction.
func explore(t *testing.T, schedules int, testFunction any, scenario func(t *testing.T)) {
	t.Helper()
	entry := reflect.ValueOf(testFunction).Pointer()
	file, _ := runtime.FuncForPC(entry).FileLine(entry)
	answerDir = path.Dir(file)
	forgetPoints()
	for seed := range schedules {
		if ResetGlobals == nil && answerHasPool() {
			// Two collections empty every sync.Pool, which may hold an earlier bubble's timers.
			runtime.GC()
			runtime.GC()
		}
		// A failed assertion usually strands goroutines too, which isn't worth a second report.
		if report := run(t, planFor(seed, schedules, reachedPoints()), scenario); report != "" && !t.Failed() {
			if cause, _, _ := strings.Cut(report, "\n"); strings.HasPrefix(cause, "deadlock") {
				events.Report(t, events.Facts{Quote: cause, Kind: events.Blocked})
			}
			t.Error(report)
		}
		if t.Failed() {
			if seed > 0 {
				t.Logf("Schedule %d of %d failed, so the bug depends on the order in which goroutines run.%s",
					seed+1, schedules, describeSwitches())
			}
			t.FailNow()
		}
	}
}

// run runs one schedule, and returns a report if its goroutines don't finish. Nothing can stop
// those goroutines, so they stay blocked until the process exits.
func run(t *testing.T, p plan, scenario func(t *testing.T)) string {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	startSchedule(p)
	defer stopSchedule()

	ended := make(chan error, 1)
	go func() {
		defer func() { ended <- blockedError(recover()) }()
		synctest.Test(t, func(t *testing.T) {
			if ResetGlobals != nil {
				ResetGlobals()
			}
			scenario(t)
		})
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
