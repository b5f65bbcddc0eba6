package balancer

import "slices"

// A Balancer distributes requests over servers that are numbered from 0.
type Balancer struct {
	weights []int
	down    []bool
	credits []int // Each server's deficit, multiplied by the total eligible weight.
}

// New returns a balancer with one server per weight. All of them are up.
func New(weights []int) *Balancer {
	return &Balancer{
		weights: slices.Clone(weights),
		down:    make([]bool, len(weights)),
		credits: make([]int, len(weights)),
	}
}

// Pick returns the server that should handle the next request.
func (b *Balancer) Pick() (server int, ok bool) {
	best, total := -1, 0
	for i, weight := range b.weights {
		if b.down[i] || weight == 0 {
			continue
		}
		total += weight
		b.credits[i] += weight
		if best < 0 || b.credits[i] > b.credits[best] {
			best = i
		}
	}
	if best < 0 {
		return 0, false
	}
	b.credits[best] -= total
	return best, true
}

// SetUp records the result of a health check.
func (b *Balancer) SetUp(server int, up bool) {
	if down := !up; b.down[server] != down {
		b.down[server] = down
		clear(b.credits)
	}
}

// SetWeight sets a server's weight, whether it is up or down.
func (b *Balancer) SetWeight(server, weight int) {
	if b.weights[server] != weight {
		b.weights[server] = weight
		clear(b.credits)
	}
}
