package main

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

type backend struct {
	address   string
	unhealthy atomic.Bool
	inFlight  atomic.Int64

	// The pool's mutex guards these.
	isCanary bool
	expires  time.Time // zero for a backend from the configuration
}

func (b *backend) active() bool {
	return b.expires.IsZero() || time.Now().Before(b.expires)
}

func (b *backend) release() {
	b.inFlight.Add(-1)
}

// A pool holds a service's backends, and knows whose turn it is.
type pool struct {
	mu         sync.Mutex
	backends   []*backend
	turn       int
	canaryTurn int
	canary     canary
}

// pick returns the next backend, or nil if there is none. The caller must release it.
func (p *pool) pick(tried []string, user string) *backend {
	p.mu.Lock()
	defer p.mu.Unlock()
	var usable, canaries []*backend
	for _, b := range p.backends {
		if b.unhealthy.Load() || slices.Contains(tried, b.address) || !b.active() {
			continue
		}
		if b.isCanary {
			canaries = append(canaries, b)
		} else {
			usable = append(usable, b)
		}
	}
	turn := &p.turn
	if len(canaries) > 0 && p.canary.includes(user) {
		usable, turn = canaries, &p.canaryTurn
	}
	if len(usable) == 0 {
		return nil
	}
	b := usable[*turn%len(usable)]
	// If retries took turns, one broken backend of two would always be next.
	if len(tried) == 0 {
		*turn++
	}
	b.inFlight.Add(1)
	return b
}

func (p *pool) recordFailure(b *backend) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if b.isCanary {
		p.canary.recordFailure()
	}
}

func (p *pool) register(address string, isCanary bool, ttl time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.forgetDrained()
	b := p.find(address)
	if b == nil {
		b = &backend{address: address}
		p.backends = append(p.backends, b)
	}
	b.isCanary, b.expires = isCanary, time.Now().Add(ttl)
}

func (p *pool) deregister(address string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if b := p.find(address); b != nil {
		b.expires = time.Now()
	}
}

func (p *pool) setCanary(c canary) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.canary = c
}

func (p *pool) status() (states map[string]string, canaryPercent int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.forgetDrained()
	states = map[string]string{}
	for _, b := range p.backends {
		states[b.address] = "draining"
		if b.active() {
			states[b.address] = "active"
		}
	}
	return states, p.canary.percent
}

func (p *pool) find(address string) *backend {
	for _, b := range p.backends {
		if b.address == address {
			return b
		}
	}
	return nil
}

func (p *pool) forgetDrained() {
	p.backends = slices.DeleteFunc(p.backends, func(b *backend) bool {
		return !b.active() && b.inFlight.Load() == 0
	})
}
