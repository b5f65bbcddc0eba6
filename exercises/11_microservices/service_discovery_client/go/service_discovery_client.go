// # Client-side discovery and load balancing
//
// The registry lists ten instances. One is slow, and another returns nothing but errors while it keeps
// sending heartbeats. Write the client-side load balancer that chooses among them. A caller uses it like
// this:
//
// ```go
// address, done, err := resolver.Pick()
// if err != nil {
//     return err
// }
// done(send(ctx, address, request))
// ```
//
// Many calls can be in flight at once, but `Update`, `Pick` and `done` never run at the same time, so you
// don't need a lock.
//
// 1. `Update` ignores an empty list, and any list whose index is not greater than that of the last
//    accepted list.
// 2. An address that stays in the list keeps all of its state.
// 3. An address that is removed is forgotten, so its earlier calls have no effect on it even if it is
//    added again.
// 4. An instance's fifth consecutive failure ejects it from that moment.
// 5. An instance is ejected for 30 seconds the first time, then for 60, 90 and so on, with no upper limit.
// 6. Successes and failures of calls that end during the ejection are ignored.
// 7. When the ejection ends, the instance returns with a failure count of zero.
// 8. `Pick` selects two different candidates at random and returns the one with fewer in-flight calls (the
//    power of two choices).
// 9. The candidates are the instances that are not ejected.
// 10. If more than half are ejected, the balancer is in panic mode, and all instances are candidates.
//
// The comments in the code specify the rest.
//
// Example: the instances are "a" and "b", and "a" fails five times at second 0. Until just before second
// 30, every pick returns "b". If "b" is also ejected, both are picked again.
//
// How it's tested: each scenario runs on a fake clock. To find out which instances you use and how often,
// the tests make at least 1,000 picks, and end each of those calls with `context.Canceled`.

package balancer

import (
	"errors"
	"math/rand/v2"
	"time"
)

const (
	MaxFailures  = 5
	BaseEjection = 30 * time.Second
)

var ErrNoInstances = errors.New("no instances are known")

type Resolver struct {
	// Add your fields here.
}

// New takes a clock that never goes backward, and the source of all random choices.
func New(now func() time.Time, rng *rand.Rand) *Resolver {
	panic("step 1: store the index and the state of each instance")
}

// Update replaces the list of addresses, which never contains duplicates. Indexes start at 0. The caller
// may reuse the slice afterward.
func (r *Resolver) Update(index uint64, addresses []string) {
	panic("step 2: accept a newer list, keeping the existing state")
}

// Pick returns the address for one call, or ErrNoInstances if there is no list yet. Ties are broken at
// random, and a single candidate is always picked.
//
// The call is in flight until the caller passes its result to done, exactly once. nil is a success. An
// error that is or wraps context.Canceled is neither a success nor a failure, because the caller gave up.
// Any other error is a failure.
func (r *Resolver) Pick() (address string, done func(error), err error) {
	panic("step 3: choose an address, and return a function that records the outcome")
}
