package turns

import "runtime"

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
	seed   uint64
	steps  uint64
}

// never belongs to no bubble, so waiting for it also stops the fake clock.
var never = make(chan struct{})

//go:norace
func startSchedule(seed int) { schedule.active, schedule.seed, schedule.steps = true, uint64(seed), 0 }

//go:norace
func stopSchedule() { schedule.active = false }

//go:norace
func currentSeed() uint64 { return schedule.seed }

//go:norace
func steps() uint64 { return schedule.steps }

// haltIfEndless blocks forever once the schedule has used up its steps, so that the watchdog reports it.
func haltIfEndless() {
	if steps() > maxSteps {
		<-never
	}
}

// Yield sometimes lets other goroutines run, depending on the schedule's seed. A fake can call it to
// be interrupted too. It does nothing outside a scenario.
//
//go:norace
func Yield() {
	if !schedule.active {
		return
	}
	schedule.steps++
	haltIfEndless()
	for range pause(schedule.seed, schedule.steps) {
		runtime.Gosched()
	}
}

// pause returns the number of turns that a goroutine skips at a step. Some bugs need many switches
// and others need one goroutine to run undisturbed, so the frequency varies with the seed.
func pause(seed, step uint64) int {
	if step%timeSlice == 0 {
		return 1
	}
	if seed == 0 || step > shuffledSteps {
		return 0
	}
	// SplitMix64
	x := (seed<<32 + step) * 0x9E3779B97F4A7C15
	x = (x ^ x>>30) * 0xBF58476D1CE4E5B9
	x = (x ^ x>>27) * 0x94D049BB133111EB
	x ^= x >> 31
	if oneIn := uint64(2) << (seed % 3); x%oneIn != 0 {
		return 0
	}
	return 1 << (x >> 32 % 7)
}
