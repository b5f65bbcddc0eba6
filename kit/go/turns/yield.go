package turns

import (
	"runtime"
	"time"
)

const (
	// maxSteps is the number of statements after which a schedule counts as endless.
	maxSteps = 2_000_000
	// shuffledSteps is the number of statements after which random yields stop, to save time.
	shuffledSteps = 20_000
	// timeSlice is the longest run of statements without a yield, so that a spin lock makes progress.
	timeSlice = 256
)

// schedule is shared without synchronization, because a lock or an atomic would order the answer's
// memory accesses and hide its data races. Only one goroutine runs at a time during a scenario.
var schedule struct {
	active bool
	plan   plan
	steps  uint64
	// skipped counts the turns that paused goroutines have given up.
	skipped uint64
	// cancellations counts the test's cancellations, which a paused goroutine can miss like steps.
	cancellations uint64
	// lockDelay is how long the next call to Lock sleeps first.
	lockDelay time.Duration
}

// never belongs to no bubble, so waiting for it also stops the fake clock.
var never = make(chan struct{})

//go:norace
func startSchedule(p plan) {
	schedule.active, schedule.plan, schedule.steps = true, p, 0
	for i := range points.count {
		points.all[i].missed = 0
	}
	forgetClaims()
}

//go:norace
func stopSchedule() {
	schedule.active = false
	schedule.lockDelay = 0
}

//go:norace
func currentPlan() plan { return schedule.plan }

//go:norace
func steps() uint64 { return schedule.steps }

//go:norace
func countCancellation() { schedule.cancellations++ }

// activity keeps changing as long as the answer is running or paused.
//
//go:norace
func activity() uint64 { return schedule.steps + schedule.skipped }

// haltIfEndless blocks forever once the schedule has used up its steps, so that the watchdog reports it.
func haltIfEndless() {
	if steps() > maxSteps {
		<-never
	}
}

// Yield sometimes lets other goroutines run, depending on the schedule's seed. A fake can call it to
// be interrupted too. It does nothing outside a scenario.
func Yield() { yield("") }

//go:norace
func yield(point string) {
	if !schedule.active {
		return
	}
	schedule.steps++
	step, cancellations := schedule.steps, schedule.cancellations
	haltIfEndless()
	if step%timeSlice == 0 {
		runtime.Gosched()
	}
	if step > shuffledSteps {
		return
	}
	for range schedule.plan.pause(step, point) {
		schedule.skipped++
		runtime.Gosched()
	}
	if point != "" {
		recordPoint(point, schedule.steps-step+schedule.cancellations-cancellations)
	}
}
