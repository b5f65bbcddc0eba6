package turns

// minRacingSchedules is the number of schedules from which it pays to try the points one at a time.
const minRacingSchedules = 50

// A plan decides where a schedule pauses goroutines. The zero value never does.
type plan struct {
	seed uint64
	// focus is a point at which a goroutine usually pauses until the others have blocked.
	focus string
	// At one in oneIn of the other steps, it pauses for up to 1<<maxShift turns.
	oneIn, maxShift uint64
}

// planFor starts with schedules that only switch at one point, because most bugs need no more, and a
// failure then shows the line. Other bugs need many switches, so the later schedules are random.
func planFor(index, schedules int, reached []point) plan {
	p := plan{seed: uint64(index)}
	racing := schedules >= minRacingSchedules && len(reached) > 0
	switch {
	case index == 0:
	case racing && index <= min(schedules/3, 4*len(reached)):
		// The points that are reached first belong to the scenario's setup.
		p.focus = reached[len(reached)-1-(index-1)%len(reached)].name
	case racing && index%4 == 0:
		p.focus, p.oneIn, p.maxShift = reached[index/4%len(reached)].name, 4, 1
	default:
		p.oneIn, p.maxShift = 2<<(index%3), 6
	}
	return p
}

// pause returns the number of turns that a goroutine skips at a step.
func (p plan) pause(step uint64, point string) int {
	x := p.random(step)
	switch {
	case p.focus != "" && point == p.focus && x%8 != 0:
		return 16 + int(x>>32%32)
	case p.oneIn != 0 && x%p.oneIn == 0:
		return 1 << (x >> 32 % (p.maxShift + 1))
	default:
		return 0
	}
}

// random is SplitMix64.
func (p plan) random(step uint64) uint64 {
	x := (p.seed<<32 + step) * 0x9E3779B97F4A7C15
	x = (x ^ x>>30) * 0xBF58476D1CE4E5B9
	x = (x ^ x>>27) * 0x94D049BB133111EB
	return x ^ x>>31
}
