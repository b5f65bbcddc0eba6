package registry

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"
)

var (
	ErrNoLease = errors.New("the lease is unknown or has ended")
	ErrResync  = errors.New("the index is outside the history")
)

// A LeaseID can be any number that the registry hasn't issued before.
type LeaseID uint64

// A Change says that an instance was added (Up) or removed.
type Change struct {
	Addr string
	Up   bool
}

// A Registry lists live instances. Callers may keep and modify the slices that it returns.
type Registry struct {
	ttl     time.Duration
	history int

	mu     sync.Mutex
	leases map[LeaseID]*lease
	lastID LeaseID
	log    []record // The latest changes, oldest first.
	index  uint64   // The number of changes so far, including discarded ones.
}

// New returns an empty registry. ttl and history are positive.
func New(ttl time.Duration, history int) *Registry {
	return &Registry{ttl: ttl, history: history, leases: map[LeaseID]*lease{}}
}

// Register lists an instance under a new lease.
func (r *Registry) Register(service, addr string) LeaseID {
	r.mu.Lock()
	defer r.mu.Unlock()

	r.expire()

	// Replace any earlier lease. A restart leaves the list the same, so watchers aren't told.
	before := len(r.leases)
	maps.DeleteFunc(r.leases, func(_ LeaseID, l *lease) bool { return l.service == service && l.addr == addr })
	restarted := len(r.leases) < before
	if !restarted {
		r.publish(service, Change{Addr: addr, Up: true})
	}

	r.lastID++
	r.leases[r.lastID] = &lease{id: r.lastID, service: service, addr: addr, expires: time.Now().Add(r.ttl)}
	return r.lastID
}

// Lookup returns a service's addresses in sorted order, and the current index.
func (r *Registry) Lookup(service string) (addrs []string, current uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()

	r.expire()

	for _, l := range r.leases {
		if l.service == service {
			addrs = append(addrs, l.addr)
		}
	}
	slices.Sort(addrs)
	return addrs, r.index
}

// Heartbeat renews a lease, or returns ErrNoLease if it isn't active.
func (r *Registry) Heartbeat(id LeaseID) error {
	return r.withLease(id, func(l *lease) { l.expires = time.Now().Add(r.ttl) })
}

// Deregister ends a lease and removes its instance, or returns ErrNoLease if it isn't active.
func (r *Registry) Deregister(id LeaseID) error {
	return r.withLease(id, r.remove)
}

// ChangesSince returns a service's changes after index, oldest first, and the current index.
func (r *Registry) ChangesSince(service string, index uint64) (changes []Change, current uint64, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()

	r.expire()

	// A client that has missed a discarded change can't catch up, and has to fetch the whole list.
	discarded := r.index - uint64(len(r.log))
	if index < discarded || index > r.index {
		return nil, 0, ErrResync
	}

	for _, entry := range r.log[index-discarded:] {
		if entry.service == service {
			changes = append(changes, entry.change)
		}
	}
	return changes, r.index, nil
}

type lease struct {
	id            LeaseID
	service, addr string
	expires       time.Time
}

type record struct {
	service string
	change  Change
}

// withLease calls update under the lock, if the lease is active.
func (r *Registry) withLease(id LeaseID, update func(*lease)) error {
	r.mu.Lock()
	defer r.mu.Unlock()

	// Expire first, so that a late heartbeat can't revive a lease.
	r.expire()

	l, ok := r.leases[id]
	if !ok {
		return ErrNoLease
	}
	update(l)
	return nil
}

// expire removes the leases that have run out. There is no timer, so every operation calls it first (lazy
// expiration), and even a lookup needs an exclusive lock.
func (r *Registry) expire() {
	now := time.Now()
	var expired []*lease
	for _, l := range r.leases {
		if !now.Before(l.expires) {
			expired = append(expired, l)
		}
	}

	// Map order is random, but watchers must see the changes in the order in which they happened.
	slices.SortFunc(expired, func(a, b *lease) int {
		return cmp.Or(a.expires.Compare(b.expires), cmp.Compare(a.id, b.id))
	})
	for _, l := range expired {
		r.remove(l)
	}
}

func (r *Registry) remove(l *lease) {
	delete(r.leases, l.id)
	r.publish(l.service, Change{Addr: l.addr, Up: false})
}

func (r *Registry) publish(service string, change Change) {
	r.index++
	r.log = append(r.log, record{service: service, change: change})
	if len(r.log) > r.history {
		r.log = r.log[1:]
	}
}
