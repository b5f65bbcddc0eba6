package turns

import (
	"path"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// A snapshot is the state of all goroutines except for the one that took it.
type snapshot struct {
	// understood is false if the stack dump had an unknown format. The other fields are then empty.
	understood bool
	// idle is true if no goroutine can run.
	idle bool
	// bubble has the current scenario's goroutines.
	bubble []goroutine
}

type goroutine struct {
	id     int
	state  string // For example, "chan send".
	bubble int    // Zero outside a bubble.
	stack  string
}

// A place is a line of the answer.
type place struct {
	file string
	line int
}

// blockedStates describes the runtime's wait reasons that only another goroutine or a timer can end.
var blockedStates = map[string]string{
	"chan receive":            "receiving from a channel",
	"chan receive (nil chan)": "receiving from a nil channel",
	"chan send":               "sending on a channel",
	"chan send (nil chan)":    "sending on a nil channel",
	"coroutine":               "waiting in an iterator",
	"select":                  "waiting in a select",
	"select (no cases)":       "waiting in an empty select",
	"sleep":                   "sleeping",
	"sync.Cond.Wait":          "waiting in Cond.Wait",
	"sync.Mutex.Lock":         "waiting for a mutex",
	"sync.RWMutex.Lock":       "waiting for a write lock",
	"sync.RWMutex.RLock":      "waiting for a read lock",
	"sync.WaitGroup.Wait":     "waiting in WaitGroup.Wait",
	"synctest.Run":            "waiting for the scenario",
}

// activeStates end without any help from the scenario.
var activeStates = []string{
	"running", "runnable", "preempted", "copystack", "syscall", "IO wait", "semacquire",
	"GC assist marking", "GC assist wait", "GC mark termination", "garbage collection",
	"garbage collection scan", "wait for GC cycle", "stopping the world", "flushing proc caches",
}

// dumpStacks is a variable so that tests can imitate a future runtime.
var dumpStacks = func() string {
	for size := 16 << 10; ; size *= 4 {
		buffer := make([]byte, size)
		if n := runtime.Stack(buffer, true); n < size {
			return string(buffer[:n])
		}
	}
}

func takeSnapshot() snapshot { return parseDump(dumpStacks()) }

func parseDump(dump string) snapshot {
	var others []goroutine
	idle, newest := true, 0
	for _, text := range strings.Split(dump, "\n\n")[1:] {
		g, ok := parseGoroutine(text)
		if !ok {
			return snapshot{}
		}
		// A goroutine leaves its bubble while it assists the garbage collector, so the ones outside
		// count too, unless they wait for the operating system, which can take forever.
		external := g.bubble == 0 && (g.state == "syscall" || g.state == "IO wait")
		idle = idle && (g.blocked() || external)
		newest = max(newest, g.bubble)
		others = append(others, g)
	}
	if newest == 0 {
		return snapshot{}
	}
	// Older bubbles belong to tests that have already failed.
	current := filter(others, func(g goroutine) bool { return g.bubble == newest })
	return snapshot{understood: true, idle: idle, bubble: current}
}

// parseGoroutine reads a stack with a header like "goroutine 7 [sleep (durable), synctest bubble 2]:".
func parseGoroutine(text string) (goroutine, bool) {
	header, stack, _ := strings.Cut(text, "\n")
	_, details, _ := strings.Cut(header, " [")
	details, _, _ = strings.Cut(details, "]")
	state, _, _ := strings.Cut(details, ",")
	g := goroutine{id: goroutineID([]byte(header)), state: strings.TrimSuffix(state, " (durable)"), stack: stack}
	if _, id, found := strings.Cut(details, ", synctest bubble "); found {
		g.bubble = leadingNumber(id)
	}
	known := g.blocked() || slices.Contains(activeStates, g.state)
	return g, known && strings.HasPrefix(header, "goroutine ") && !strings.Contains(stack, "\ngoroutine ")
}

func (g goroutine) blocked() bool { return blockedStates[g.state] != "" }

// calls returns the answer's lines on the stack, innermost first.
func (g goroutine) calls() []place {
	frames, _, _ := strings.Cut(g.stack, "\ncreated by ")
	return places(frames)
}

// origin returns the line at which the answer started the goroutine.
func (g goroutine) origin() (place, bool) {
	frames, creator, _ := strings.Cut(g.stack, "\ncreated by ")
	if found := places(creator); len(found) > 0 {
		return found[0], true
	}
	calls := places(frames)
	if len(calls) == 0 || strings.Contains(creator, "_test.go:") || strings.HasPrefix(creator, "kit/") {
		return place{}, false
	}
	// WaitGroup.Go and AfterFunc hide their caller, so look at the function that they were given.
	outermost := calls[len(calls)-1]
	if callers := frames[strings.LastIndex(frames, outermost.file):]; strings.Contains(callers, "_test.go:") {
		return place{}, false
	}
	return outermost.enclosingFunction(), true
}

func (g goroutine) startedByAnswer() bool {
	_, ok := g.origin()
	return ok
}

// places finds the answer's lines among frames, whose locations look like "\t/dir/file.go:12 +0x1f".
func places(frames string) []place {
	var found []place
	for line := range strings.Lines(frames) {
		colon := strings.LastIndex(line, ":")
		if !strings.HasPrefix(line, "\t") || colon < 0 {
			continue
		}
		if file := line[1:colon]; path.Dir(file) == answerDir && !strings.HasSuffix(file, "_test.go") {
			found = append(found, place{file, leadingNumber(line[colon+1:])})
		}
	}
	return found
}

// leadingNumber returns 0 if text doesn't start with a digit.
func leadingNumber(text string) int {
	digits := len(text) - len(strings.TrimLeft(text, "0123456789"))
	number, _ := strconv.Atoi(text[:digits])
	return number
}

func filter(all []goroutine, keep func(goroutine) bool) []goroutine {
	return slices.DeleteFunc(slices.Clone(all), func(g goroutine) bool { return !keep(g) })
}
