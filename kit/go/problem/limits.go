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
)

type limits struct {
	cpu   time.Duration
	stack uint64
	muted bool
	// exceeded is the same for every limit, because the one that a call reaches first varies.
	exceeded string
}

var (
	small = limits{time.Second / 4, deepStack, false, "didn't return in time (an infinite loop or recursion, or too slow)"}
	large = limits{time.Second, maxStack, true, "didn't return in time (too slow, or an infinite loop or recursion)"}
)

const (
	collectAt = 256 << 20
	maxHeap   = 512 << 20
	maxStack  = 256 << 20
	deepStack = 32 << 20

	pollInterval = 10 * time.Millisecond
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
	measure(0) // The first call allocates, which must not count against MaxKiB.
	// A stack overflow is fatal, so maxStack has to be reached first.
	debug.SetMaxStack(4 * maxStack)
})

// A rejection is the panic with which Reject ends a call.
type rejection string

// Reject fails the running call from inside a wrapper, a fake or a sequence. The message takes the
// place of the actual result, as in "called knows more than 500 times".
func Reject(format string, args ...any) { panic(rejection(fmt.Sprintf(format, args...))) }

// supervise runs work, and ends the test if it panics or exceeds a limit. describe returns the
// failure message up to the actual result.
func supervise(t testing.TB, l limits, describe func(overLimit bool) string, work func()) {
	t.Helper()
	configureRuntime()
	stdout := os.Stdout
	if l.muted {
		defer mute()()
	}
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	done, start := make(chan string, 1), cpuTime()
	go attempt(work, done)
	var previous, lastIdleCheck usage
	for polls := 1; ; polls++ {
		select {
		case failure := <-done:
			if failure == "" && cpuTime()-start > l.cpu {
				t.Fatalf("%s\nactual:   %s", describe(true), l.exceeded)
			}
			if failure != "" {
				t.Fatalf("%s\nactual:   %s", describe(false), failure)
			}
			return
		case <-ticker.C:
		}
		used := measure(start)
		if cause := l.check(used); cause != "" {
			message := describe(true) + "\nactual:   " + l.exceeded
			// Code that has a small input, recurses or allocates can be preempted for a stack trace.
			if l == small || used.stack > deepStack || used.heap > previous.heap+1<<16 {
				message += whereStopped(cause)
			}
			abort(t, stdout, message)
		}
		if polls%idlePolls == 0 {
			if used.cpu-lastIdleCheck.cpu < idleCPU && isDeadlocked() {
				abort(t, stdout, describe(true)+"\nactual:   didn't return (a deadlock)"+whereStopped("while blocked"))
			}
			lastIdleCheck = used
		}
		previous = used
	}
}

// attempt sends the reason why work failed, or an empty string.
func attempt(work func(), done chan<- string) {
	failure := "called runtime.Goexit"
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case rejection:
			failure = string(cause)
		default:
			failure = fmt.Sprint("panic: ", cause) + wherePanicked()
		}
		done <- failure
	}()
	work()
	failure = ""
}

type usage struct {
	cpu         time.Duration
	stack, heap uint64
}

var samples = []metrics.Sample{{Name: "/memory/classes/heap/stacks:bytes"}, {Name: "/memory/classes/heap/objects:bytes"}}

func measure(start time.Duration) usage {
	metrics.Read(samples)
	return usage{cpuTime() - start, samples[0].Value.Uint64(), samples[1].Value.Uint64()}
}

// check describes the limit that the call has exceeded, if any.
func (l limits) check(used usage) string {
	switch {
	case used.stack > l.stack:
		return fmt.Sprintf("in a recursion that used more than %d MiB of stack", l.stack>>20)
	case used.heap > maxHeap:
		return fmt.Sprintf("with more than %d MiB of memory in use", maxHeap>>20)
	case used.cpu > l.cpu:
		return fmt.Sprintf("after %g s of CPU time", l.cpu.Seconds())
	}
	return ""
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
		Reject("allocated more than %d KiB", maxKiB)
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
