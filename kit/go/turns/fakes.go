package turns

import (
	"slices"
	"sync"
)

// A Log collects events from any goroutine. The zero value is ready to use.
type Log[T any] struct {
	mu     sync.Mutex
	events []T
}

// Add appends an event.
func (l *Log[T]) Add(event T) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.events = append(l.events, event)
}

// Events returns the events so far, oldest first. It doesn't settle.
func (l *Log[T]) Events() []T {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.events)
}

// Gates hold a fake's calls until the test releases them. There is one gate for each key, and all
// of them start out shut. The zero value is ready to use.
type Gates[K comparable] struct {
	mu       sync.Mutex
	gates    map[K]chan struct{}
	arrivals Log[K]
}

func (g *Gates[K]) gate(key K) chan struct{} {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.gates == nil {
		g.gates = map[K]chan struct{}{}
	}
	if g.gates[key] == nil {
		g.gates[key] = make(chan struct{})
	}
	return g.gates[key]
}

// Pass records an arrival, and blocks until the gate for key is open.
func (g *Gates[K]) Pass(key K) {
	g.arrivals.Add(key)
	<-g.gate(key)
}

// Open opens gates for good. It panics if one is already open.
func (g *Gates[K]) Open(keys ...K) {
	for _, key := range keys {
		close(g.gate(key))
	}
}

// Arrivals settles, and returns the key of every call to Pass so far, oldest first.
func (g *Gates[K]) Arrivals() []K {
	Settle()
	return g.arrivals.Events()
}
