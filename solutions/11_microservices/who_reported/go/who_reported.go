package heartbeat

import (
	"slices"
	"time"
)

const Lease = 10 * time.Second

// A Registry is used by one goroutine.
type Registry struct {
	lastReport map[string]time.Time
}

func NewRegistry() *Registry {
	return &Registry{lastReport: map[string]time.Time{}}
}

func (r *Registry) Report(name string, now time.Time) {
	r.lastReport[name] = now
}

// Present returns the live instances, whose last heartbeat hasn't expired.
func (r *Registry) Present(now time.Time) []string {
	var names []string
	for name, at := range r.lastReport {
		if now.Sub(at) < Lease {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}
