package balancer

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"time"
)

const (
	MaxFailures  = 5
	BaseEjection = 30 * time.Second
)

var ErrNoInstances = errors.New("no instances are known")

type Resolver struct {
	now       func() time.Time
	rng       *rand.Rand
	index     uint64
	instances []*instance
}

type instance struct {
	address      string
	inFlight     int
	failures     int
	ejections    int
	ejectedUntil time.Time
}

// finish records a call's result, and ejects an instance that keeps failing (outlier detection).
func (in *instance) finish(err error, now time.Time) {
	in.inFlight--

	if errors.Is(err, context.Canceled) || now.Before(in.ejectedUntil) {
		return
	}
	if err == nil {
		in.failures = 0
		return
	}

	in.failures++
	if in.failures == MaxFailures {
		in.failures = 0
		in.ejections++
		in.ejectedUntil = now.Add(time.Duration(in.ejections) * BaseEjection)
	}
}

// New takes a clock that never goes backward, and the source of all random choices.
func New(now func() time.Time, rng *rand.Rand) *Resolver {
	return &Resolver{now: now, rng: rng}
}

// Update replaces the list of addresses, which never contains duplicates. Indexes start at 0. The caller
// may reuse the slice afterward.
func (r *Resolver) Update(index uint64, addresses []string) {
	stale := len(r.instances) > 0 && index <= r.index
	if stale {
		return
	}

	// An empty list more likely means a broken registry than no instances, so keep the last good one.
	if len(addresses) == 0 {
		return
	}

	// Keep the same pointers, because calls in flight will still report to them.
	known := map[string]*instance{}
	for _, in := range r.instances {
		known[in.address] = in
	}

	r.index = index
	r.instances = nil
	for _, address := range addresses {
		in, ok := known[address]
		if !ok {
			in = &instance{address: address}
		}
		r.instances = append(r.instances, in)
	}
}

// Pick returns the address for one call, or ErrNoInstances if there is no list yet. Ties are broken at
// random, and a single candidate is always picked.
//
// The call is in flight until the caller passes its result to done, exactly once. nil is a success. An
// error that is or wraps context.Canceled is neither a success nor a failure, because the caller gave up.
// Any other error is a failure.
func (r *Resolver) Pick() (address string, done func(error), err error) {
	if len(r.instances) == 0 {
		return "", nil, ErrNoInstances
	}

	// The power of two choices. Calls pile up on a slow instance, so it loses most comparisons.
	candidates := r.candidates()
	first := r.rng.IntN(len(candidates))
	chosen := candidates[first]
	if n := len(candidates); n > 1 {
		// A nonzero offset makes the second choice differ from the first.
		offset := 1 + r.rng.IntN(n-1)
		other := candidates[(first+offset)%n]
		if other.inFlight < chosen.inFlight {
			chosen = other
		}
	}
	chosen.inFlight++

	// The closure holds the pointer, so it can't affect a new instance at the same address.
	return chosen.address, func(err error) { chosen.finish(err, r.now()) }, nil
}

func (r *Resolver) candidates() []*instance {
	now := r.now()
	healthy := slices.DeleteFunc(slices.Clone(r.instances), func(in *instance) bool {
		return now.Before(in.ejectedUntil)
	})

	// Panic mode: with most instances ejected, the full load would overwhelm the remaining ones.
	if 2*len(healthy) < len(r.instances) {
		return r.instances
	}
	return healthy
}
