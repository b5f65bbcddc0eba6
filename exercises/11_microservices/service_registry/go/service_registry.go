// # A service registry with leases and watches
//
// Instances start and stop all the time, and hundreds of clients cache the list. Write the registry that
// tells them what has changed. It has no background goroutine or timer.
//
// 1. A lease expires `ttl` after the registration or its last heartbeat.
// 2. Every method treats a lease as expired once the clock reaches that time.
// 3. An instance is identified by a service name and an address, which can be any strings.
// 4. If a listed instance registers again, it has restarted, so the new lease replaces the old one.
// 5. Each instance that is added to or removed from the list is one `Change`. A restart isn't one, because
//    the list stays the same.
// 6. The index starts at 0 and counts changes across all services.
// 7. Leases expire in order of expiration time, with ties broken by the order in which they were issued.
// 8. The registry keeps only the last `history` changes across all services, and forgets expired leases.
// 9. `ChangesSince` returns `ErrResync` if any change after `index` has been discarded, or if `index` is
//    greater than the current one.
// 10. Many goroutines share the registry, so every method is atomic.
//
// Example with a `ttl` of 10 seconds: "a" registers for "pay" at second 0, and "b" at second 2. "a" sends a
// heartbeat at 8. At 12, `Lookup("pay")` returns only "a" and the index 3, and `ChangesSince("pay", 2)`
// returns `Change{Addr: "b", Up: false}`.
//
// How it's tested: fixed and random scripts are compared with a model, and the methods race against each
// other. One test measures the live heap. Use `time.Now` as usual, which reads a fake clock in the tests.

package registry

import (
	"errors"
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
	// Add your fields here.
}

// New returns an empty registry. ttl and history are positive.
func New(ttl time.Duration, history int) *Registry {
	panic("step 1: set up the state")
}

// Register lists an instance under a new lease.
func (r *Registry) Register(service, addr string) LeaseID {
	panic("step 2: issue a lease")
}

// Lookup returns a service's addresses in sorted order, and the current index.
func (r *Registry) Lookup(service string) (addrs []string, current uint64) {
	panic("step 3: list the live instances")
}

// Heartbeat renews a lease, or returns ErrNoLease if it isn't active.
func (r *Registry) Heartbeat(id LeaseID) error {
	panic("step 4: renew an active lease")
}

// Deregister ends a lease and removes its instance, or returns ErrNoLease if it isn't active.
func (r *Registry) Deregister(id LeaseID) error {
	panic("step 5: end an active lease")
}

// ChangesSince returns a service's changes after index, oldest first, and the current index.
func (r *Registry) ChangesSince(service string, index uint64) (changes []Change, current uint64, err error) {
	panic("step 6: return the changes that the caller missed")
}
