// # Smooth weighted round-robin load balancing
//
// One of your three servers is five times as powerful as the others. It should get five out of
// every seven requests, but not five in a row. A server that fails its health check should get
// none.
//
// Implement `Balancer`. A server is eligible if it is up and its weight is greater than 0.
//
// 1. The eligible servers share all of the requests, in proportion to their weights.
// 2. `Pick` selects the eligible server with the largest deficit: its fair share of the requests so
//    far, including the new one, minus the number that it has received.
// 3. Shares can be fractions, and are compared exactly. Ties go to the lowest-numbered server.
// 4. If no server is eligible, `Pick` reports false.
// 5. After any change by `SetUp` or `SetWeight`, earlier requests no longer count, so the new
//    shares take effect immediately.
// 6. A call that doesn't change the current value is a no-op. Health checks report "still up" all
//    the time.
// 7. Balancers that are created from the same slice are independent of each other.
//
// Example with weights 2 and 1: the shares of one request are 2/3 and 1/3, so server 0 gets it. The
// shares of two requests are 4/3 and 2/3. Server 0 is now 1/3 short and server 1 is 2/3 short, so
// server 1 gets the second request. The third goes to server 0.
//
// How it's tested: one goroutine runs examples of each rule, and 300 random sequences of picks and
// changes. Weights are between 0 and a million, and server numbers are always valid.

package balancer

// A Balancer distributes requests over servers that are numbered from 0.
type Balancer struct {
	// Add your fields here.
}

// New returns a balancer with one server per weight. All of them are up.
func New(weights []int) *Balancer {
	panic("step 1: decide what to track for each server")
}

// Pick returns the server that should handle the next request.
func (b *Balancer) Pick() (server int, ok bool) {
	panic("step 2: select the server that is furthest behind its share")
}

// SetUp records the result of a health check.
func (b *Balancer) SetUp(server int, up bool) {
	panic("step 3: apply a change in health")
}

// SetWeight sets a server's weight, whether it is up or down.
func (b *Balancer) SetWeight(server, weight int) {
	panic("step 4: apply a change in weight")
}
