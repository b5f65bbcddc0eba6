package turns

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// maxPlaces keeps a report on one screen.
const maxPlaces = 8

const lockRule = "don't sleep or block while holding a lock"

var timerWait = regexp.MustCompile(`time\.(After|Tick)\(|\.C\b`)

// diagnose explains why a scenario's goroutines can't finish.
func diagnose(now snapshot) string {
	some := func(is func(goroutine) bool) bool { return slices.ContainsFunc(now.bubble, is) }
	where := now.describe(now.bubble)
	switch {
	case steps() > maxSteps:
		return "endless loop: a goroutine keeps spinning or polling, and the test never finishes" + where
	case !some(goroutine.runsScenario):
		if where == "" {
			return "the test's goroutines are still waiting for your code to send, receive or close a channel"
		}
		return "goroutine leak: the test is over, but these goroutines haven't exited" + where
	case now.locks().cause() != "":
		return "deadlock: every goroutine is blocked" + where
	case some(goroutine.waitsForOriginalOnce) && some(goroutine.waitsForClock):
		return "the tests' clock can't advance while a goroutine waits for a sync.Once" + where +
			"\nThis is a limit of plain `go test`, so test this code with backlings."
	case some(goroutine.waitsForLock) && some(goroutine.waitsForClock) && some(goroutine.mayUnlockLater):
		return "broken rule: " + lockRule + where +
			"\nThe tests' clock can't advance while a goroutine waits for a lock, so unlock before you wait." +
			"\nIf you already do, look for a missing Unlock, or for two locks taken in opposite orders."
	case where == "":
		return "deadlock: the test is waiting, but none of your code is running" +
			"\nLook for a channel that is never closed, or a goroutine that returns too early."
	case some(goroutine.waitsForLock) && some(goroutine.waitsForChannel):
		return "deadlock: every goroutine is blocked" + where +
			"\nNo timeout can expire while a goroutine waits for a lock, so " + lockRule + "."
	default:
		return "deadlock: every goroutine is blocked" + where
	}
}

func (g goroutine) runsScenario() bool {
	return g.state != "synctest.Run" && strings.Contains(g.stack, "testing.tRunner(")
}

func (g goroutine) waitsForLock() bool { return strings.Contains(g.state, "Mutex.") }

func (g goroutine) waitsForOriginalOnce() bool {
	_, callers, _ := strings.Cut(g.stack, "\nsync.(*Mutex).Lock(")
	lines := strings.SplitN(callers, "\n", 3)
	return len(lines) == 3 && strings.HasPrefix(lines[2], "sync.(*Once).")
}

func (g goroutine) mayUnlockLater() bool { return len(g.calls()) > 0 && !g.waitsForLock() }

func (g goroutine) waitsForChannel() bool {
	return (g.state == "select" || g.state == "chan receive") && len(g.calls()) > 0
}

func (g goroutine) waitsForClock() bool {
	return g.state == "sleep" || strings.HasPrefix(g.stack, "kit/turns.Sleep(") ||
		g.waitsForChannel() && timerWait.MatchString(g.calls()[0].statement())
}

// describe lists where goroutines are in the answer. Each entry starts with a line break.
func (s snapshot) describe(goroutines []goroutine) string {
	counts, locks := map[string]int{}, s.locks()
	for _, g := range goroutines {
		if entry := g.describe(); entry != "" {
			counts[entry+locks.describeHolder(g)]++
		}
	}
	var report strings.Builder
	for i, entry := range slices.Sorted(maps.Keys(counts)) {
		if i == maxPlaces {
			fmt.Fprintf(&report, "\n  and %d more", len(counts)-i)
			break
		}
		waiter, _, _ := strings.Cut(entry, "\n")
		report.WriteString("\n  " + waiter)
		if counts[entry] > 1 {
			fmt.Fprintf(&report, " (%d goroutines)", counts[entry])
		}
		report.WriteString(entry[len(waiter):])
	}
	return report.String() + locks.cause()
}

// describe returns "" for a goroutine that has nothing to do with the answer.
func (g goroutine) describe() string {
	calls := g.calls()
	origin, started := g.origin()
	if len(calls) == 0 {
		if !started {
			return ""
		}
		return fmt.Sprintf("%v: started here, and now %s", origin, blockedStates[g.state])
	}
	entry := fmt.Sprintf("%v: %s", calls[0], g.activity(calls[0]))
	if len(calls) > 1 && calls[1] != origin {
		entry += fmt.Sprintf(", called from %v", calls[1])
	}
	if started {
		entry += fmt.Sprintf(", started at %v", origin)
	}
	return entry
}

// activity says what the goroutine is doing at its innermost line of the answer.
func (g goroutine) activity(at place) string {
	callees, _, _ := strings.Cut(g.stack, at.file)
	switch {
	case strings.Contains(callees, "turns.haltIfEndless") || !g.blocked():
		return "running"
	case strings.Contains(callees, "_test.go:") && g.waitsForClock():
		return "sleeping in a call into the test's code"
	case strings.Contains(callees, "_test.go:"):
		return "waiting for a call into the test's code"
	case strings.Contains(callees, "(*Once).claimOrWait") || g.waitsForOriginalOnce():
		return "waiting for the first call of a sync.Once to return"
	default:
		return blockedStates[g.state]
	}
}
