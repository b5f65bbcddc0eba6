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
	log    []record
	index  uint64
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
	before := len(r.leases)
	maps.DeleteFunc(r.leases, func(_ LeaseID, l *lease) bool { return l.service == service && l.addr == addr })
	if len(r.leases) == before {
		r.publish(service, Change{addr, true})
	}
	r.lastID++
	r.leases[r.lastID] = &lease{r.lastID, service, addr, time.Now().Add(r.ttl)}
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

func (r *Registry) withLease(id LeaseID, update func(*lease)) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.expire()
	l, ok := r.leases[id]
	if !ok {
		return ErrNoLease
	}
	update(l)
	return nil
}

func (r *Registry) expire() {
	now := time.Now()
	var expired []*lease
	for _, l := range r.leases {
		if !now.Before(l.expires) {
			expired = append(expired, l)
		}
	}
	slices.SortFunc(expired, func(a, b *lease) int {
		return cmp.Or(a.expires.Compare(b.expires), cmp.Compare(a.id, b.id))
	})
	for _, l := range expired {
		r.remove(l)
	}
}

func (r *Registry) remove(l *lease) {
	delete(r.leases, l.id)
	r.publish(l.service, Change{l.addr, false})
}

func (r *Registry) publish(service string, change Change) {
	r.index++
	r.log = append(r.log, record{service, change})
	r.log = r.log[max(0, len(r.log)-r.history):]
}
