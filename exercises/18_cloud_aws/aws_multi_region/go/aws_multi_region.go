// # Design a multi-region deployment
//
// An online store runs in three regions, whose customers send 700 (`EU`), 500 (`US`) and 300 (`AP`)
// requests per second. Implement failover routing and conflict resolution, and then choose a design that
// survives disasters within a budget. `design.go` describes the choices and their prices, which are made
// up.
//
// Your design must meet these targets no matter which region is affected or when:
//
// 1. When a region fails, its customers get errors for at most 180 seconds (RTO).
// 2. No region is ever overloaded.
// 3. Outages of 45 seconds, separated by 75 seconds of normal operation, must not trigger a failover.
// 4. When a region is cut off by a network partition, every region still accepts writes to carts.
// 5. Stock is never sold twice.
// 6. In normal operation, a write to stock takes at most 70 ms on average.
// 7. If a region is lost, no accepted orders are lost (an RPO of 0).
// 8. If a region is lost, the other two keep accepting orders.
// 9. If a bad write reaches all replicas, at most an hour of data is lost.
// 10. The total cost is at most 3,100 per month.
//
// The comments in the code specify the rest.
//
// Example: with checks every 30 seconds, a threshold of 3 and a TTL of 300 seconds, the last customer
// fails over after almost 390 seconds. If `EU` falls back to `US`, then `US` needs a capacity of 1,200.
//
// Before you start: only one region fails at a time. Can two regions share the same spare capacity?
//
// How it's tested: the router and the merge are tested on their own. Then your design is simulated second
// by second, using your router. Any design that meets the targets passes.

package multiregion

// A Router is used by one goroutine.
type Router struct {
	// Add your fields here.
}

// NewRouter takes a map from each of the three regions to another one, and a threshold of at least 1.
func NewRouter(fallback map[Region]Region, threshold int) *Router {
	panic("step 1: store the health of each region")
}

// OnCheck records a health check. Every region starts out healthy. It becomes unhealthy after threshold
// consecutive failed checks, and healthy again after that many consecutive successful ones.
func (r *Router) OnCheck(region Region, ok bool) {
	panic("step 2: change a region's health after enough consecutive checks")
}

// Resolve returns the region that DNS sends the customers of own to. That is their own region if it is
// healthy, otherwise their fallback if that is healthy, and otherwise the third region. If no region is
// healthy, it is their own.
func (r *Router) Resolve(own Region) Region {
	panic("step 3: return the first healthy region in order of preference")
}

// Merge returns the version that was written later. On a tie, the region whose name sorts last wins, and
// then the greater value. That way, all replicas converge regardless of the order in which writes arrive.
func Merge(a, b Version) Version {
	panic("step 4: implement last write wins, and break every tie")
}

// ChooseDesign returns the same design on every call.
func ChooseDesign() Design {
	panic("step 5: choose a design that meets the targets")
}
