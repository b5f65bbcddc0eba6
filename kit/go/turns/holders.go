package turns

import (
	"fmt"
	"slices"
)

// A lockGraph tells which goroutines wait for which.
type lockGraph struct {
	claims     []claim
	goroutines []goroutine
}

func (s snapshot) locks() lockGraph { return lockGraph{currentClaims(), s.bubble} }

// blockers returns the holds on the lock that a goroutine is waiting for.
func (l lockGraph) blockers(id int) (holds []claim) {
	for _, wait := range l.claims {
		if wait.lock == nil || wait.held || wait.goroutine != id {
			continue
		}
		for _, hold := range l.claims {
			if hold.lock == wait.lock && hold.held {
				holds = append(holds, hold)
			}
		}
	}
	return holds
}

// holder returns the zero value if the goroutine has exited.
func (l lockGraph) holder(hold claim) goroutine {
	for _, g := range l.goroutines {
		if g.id == hold.goroutine {
			return g
		}
	}
	return goroutine{}
}

// describeHolder returns a line about the holder of the lock that g is waiting for, if it is known.
func (l lockGraph) describeHolder(g goroutine) string {
	holds := l.blockers(g.id)
	if len(holds) == 0 {
		return ""
	}
	hold := holds[max(0, slices.IndexFunc(holds, func(c claim) bool { return c.goroutine == g.id }))]
	taken := places(string(hold.stack[:hold.stackSize]))
	if len(taken) == 0 {
		return ""
	}
	line := fmt.Sprintf("\n    %s at %v", hold.mode, taken[0])
	if len(taken) > 1 {
		line += fmt.Sprintf(" (called from %v)", taken[1])
	}
	switch holder := l.holder(hold); {
	case holder.id == g.id:
		return line + " by the same goroutine"
	case len(holder.calls()) == 0:
		return line + " by a call that returned without unlocking"
	default:
		return line + fmt.Sprintf(" by the goroutine that is now at %v", holder.calls()[0])
	}
}

// cause names the bug if goroutines wait for each other's locks, or for their own.
func (l lockGraph) cause() string {
	for _, g := range l.goroutines {
		for _, hold := range l.blockers(g.id) {
			switch {
			case hold.goroutine != g.id:
				if slices.ContainsFunc(l.blockers(hold.goroutine), func(c claim) bool {
					return c.goroutine == g.id && c.lock != hold.lock
				}) {
					return "\nTwo goroutines take the same two locks in opposite orders."
				}
			case hold.mode == exclusive:
				return "\nGo's locks aren't reentrant, so a goroutine has to unlock one before it locks it again."
			case g.state == "sync.RWMutex.RLock":
				return "\nThis is a recursive read lock: the second RLock waits behind a writer, which waits for the first."
			default:
				return "\nA read lock can't be upgraded, so a goroutine has to call RUnlock before Lock."
			}
		}
	}
	return ""
}
