package problem

import (
	"fmt"
	"io"
	"log"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"strings"
	"sync"
	"testing"
	"time"

	"kit/events"
)

// A usage is an amount of CPU time, and of stack and heap bytes. The heap includes garbage.
type usage struct {
	cpu         time.Duration
	stack, heap int64
}

type limits struct {
	usage
	muted bool
	// exceeded doesn't name a limit, because the one that a call reaches first varies.
	exceeded string
	// tooSlow returns the whole failure instead, if the time limit is from [Growth].
	tooSlow *func() string
}

var (
	small = limits{usage{time.Second / 4, 6 << 20, 128 << 20}, false, "didn't return in time (an infinite loop or recursion, or too slow)", nil}
	large = limits{usage{time.Second, 100 << 20, 448 << 20}, true, "didn't return in time (too slow, or an infinite loop or recursion)", nil}
)

const (
	// collectAt is the memory use at which the garbage collector starts. A growing stack has to reach
	// its limit first, because scanning it would take seconds.
	collectAt = 320 << 20

	pollInterval = 10 * time.Millisecond
	// No more than this counts between two polls, because a stalled virtual machine can look like CPU time.
	maxCPUPerPoll = 100 * time.Millisecond
	// A call that uses less than idleCPU in idlePolls polls may be deadlocked.
	idlePolls, idleCPU = 25, 5 * time.Millisecond
)

// Go can't preempt a loop that spends its time in copy or strings.Index. The supervisor therefore
// needs a thread of its own, and has to avoid whatever stops the world: garbage collection,
// runtime.ReadMemStats and stack traces.
var configureRuntime = sync.OnceFunc(func() {
	runtime.GOMAXPROCS(2)
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(collectAt)
	// A stack overflow is fatal, so the limits have to be reached first.
	debug.SetMaxStack(1 << 30)
})

// Reject fails the running call from inside a wrapper, a fake or a sequence. The message takes the
// place of the actual result, as in "a graph with the unknown value 7".
func Reject(format string, args ...any) { panic(rejection{actual: fmt.Sprintf(format, args...)}) }

// OverBudget is like [Reject], for a call that needs more work or memory than a rule allows.
func OverBudget(format string, args ...any) {
	panic(rejection{events.WorkLimit, fmt.Sprintf(format, args...)})
}

// A rejection takes the place of a call's result. It is also the panic with which Reject ends a call.
type rejection struct {
	kind   events.Kind
	actual string
}

// An expectation is what a failure shows before the actual result. A sequence may expect nothing.
type expectation struct{ input, expected string }

// report reports that a call was rejected, and returns the message.
func (e expectation) report(t testing.TB, r rejection) string {
	start := e.input
	if e.expected != "" {
		start += "\nexpected: " + e.expected
	}
	start += "\nactual:   "
	events.Report(t, events.Facts{Quote: start, Kind: r.kind, Input: e.input, Expected: e.expected, Actual: r.actual})
	return start + r.actual
}

// supervise runs work, and ends the test if it panics or exceeds a limit.
func supervise(t testing.TB, l limits, describe func(overLimit bool) expectation, work func()) {
	t.Helper()
	if currentTrial != nil && l == large {
		currentTrial.supervise(t, describe, work)
		return
	}
	enforce(t, l, describe, work)
}

func enforce(t testing.TB, l limits, describe func(overLimit bool) expectation, work func()) {
	t.Helper()
	configureRuntime()
	markCall()
	stdout := os.Stdout
	if l.muted {
		defer mute()()
	}
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	done, start := make(chan *rejection, 1), usageSince(usage{})
	go attempt(work, done)
	var previous, lastIdleCheck usage
	for polls := 1; ; polls++ {
		select {
		case failure := <-done:
			if failure != nil {
				t.Fatalf("%s", describe(false).report(t, *failure))
			}
			return
		case <-ticker.C:
		}
		used := usageSince(start)
		stall := max(0, used.cpu-previous.cpu-maxCPUPerPoll)
		start.cpu, used.cpu = start.cpu+stall, used.cpu-stall
		if used.cpu > l.cpu && l.tooSlow != nil {
			abortForGrowth(t, stdout, (*l.tooSlow)())
		}
		if used.cpu > l.cpu || used.stack > l.stack || used.heap > l.heap {
			abort(t, stdout, describe(true).report(t, l.explain(used, previous)))
		}
		if polls%idlePolls == 0 {
			if used.cpu-lastIdleCheck.cpu < idleCPU && isDeadlocked() {
				deadlock := rejection{events.Blocked, "didn't return (a deadlock)" + whereStopped("while blocked")}
				abort(t, stdout, describe(true).report(t, deadlock))
			}
			lastIdleCheck = used
		}
		previous = used
	}
}

// attempt sends the reason why work failed, or nil.
func attempt(work func(), done chan<- *rejection) {
	failure := &rejection{actual: "called runtime.Goexit"}
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case rejection:
			failure = &cause
		default:
			failure = &rejection{actual: fmt.Sprint("panic: ", cause) + wherePanicked()}
		}
		done <- failure
	}()
	work()
	failure = nil
}

var samples = []metrics.Sample{{Name: "/memory/classes/heap/stacks:bytes"}, {Name: "/memory/classes/heap/objects:bytes"}}

func usageSince(start usage) usage {
	metrics.Read(samples)
	stack, heap := int64(samples[0].Value.Uint64()), int64(samples[1].Value.Uint64())
	// The kernel's share, for page faults and output, says more about the machine than about the algorithm.
	user, _ := cpuTimes()
	return usage{user - start.cpu, stack - start.stack, heap - start.heap}
}

// explain describes a call that has exceeded a limit, given its usage at the last two polls.
func (l limits) explain(used, previous usage) rejection {
	isDeep, isAllocating := used.stack > small.stack, used.heap > previous.heap+1<<16
	switch {
	case isDeep && l == small:
		const recursion = "didn't return (an infinite recursion: check the base case, and that each call gets closer to it)"
		return rejection{events.Timeout, recursion + whereRecursing()}
	case used.heap > l.heap && !isDeep:
		when := fmt.Sprintf("after it had allocated more than %d MiB", l.heap>>20)
		return rejection{events.WorkLimit, l.exceeded + whereStopped(when)}
	case isDeep || l == large && !isAllocating:
		// Tracing a deep stack takes seconds, and a loop that doesn't allocate may never be preempted.
		return rejection{events.CPULimit, l.exceeded}
	}
	when := fmt.Sprintf("after %g s of CPU time", l.cpu.Seconds())
	return rejection{events.CPULimit, l.exceeded + whereStopped(when)}
}

// abort fails the test and ends the process, which is the only way to stop a goroutine.
func abort(t testing.TB, stdout io.Writer, message string) {
	t.Helper()
	report := "--- FAIL: " + t.Name() + "\n"
	if testing.Verbose() {
		t.Error(message)
	} else {
		// Without -v, the testing package would hold the message until the test ends.
		report += "    " + strings.ReplaceAll(message, "\n", "\n    ") + "\nThe remaining tests didn't run.\n"
	}
	fmt.Fprint(stdout, report)
	os.Exit(1)
}

// mute discards the output of fmt and log. Writing to a nil file fails without a system call.
func mute() (restore func()) {
	stdout, stderr, logged := os.Stdout, os.Stderr, log.Writer()
	os.Stdout, os.Stderr = nil, nil
	log.SetOutput(io.Discard)
	return func() {
		os.Stdout, os.Stderr = stdout, stderr
		log.SetOutput(logged)
	}
}

// limitAllocations rejects work if it allocates too much. A limit of 0 allows any amount.
func limitAllocations(maxKiB uint64, work func()) {
	if maxKiB == 0 {
		work()
		return
	}
	before := allocated()
	work()
	if allocated()-before > maxKiB<<10 {
		OverBudget("allocated more than %d KiB", maxKiB)
	}
}

// allocated leaves out objects up to the size of a slice header, which printing a value allocates.
func allocated() uint64 {
	const sliceHeader = 24
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	total := memory.TotalAlloc
	for _, class := range memory.BySize {
		if class.Size <= sliceHeader {
			total -= uint64(class.Size) * class.Mallocs
		}
	}
	return total
}
