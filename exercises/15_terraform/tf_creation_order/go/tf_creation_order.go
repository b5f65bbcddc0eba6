// # Resource creation order in a dependency graph
//
// A server needs its disk before it can start, and a DNS record needs the server. Any number of
// resources can be created in parallel. Implement `Steps`, which computes the step in which each
// one can be created.
//
// 1. A resource with no dependencies is in step 1.
// 2. Any other resource is one step after its latest dependency.
// 3. If there is a cycle, return a `*CycleError` with any resource that is on a cycle. A resource
//    that merely depends on a member of a cycle doesn't count.
// 4. Don't explore every path, because even a small graph can have a billion of them.
//
// Example: `server` depends on `rack` and `disk`, and `rack` depends on `room`. Then `room` and
// `disk` are in step 1, `rack` is in step 2, and `server` is in step 3.
//
// Before you start: as you follow dependencies from one resource to the next, how can you detect a
// cycle?
//
// How it's tested: the tests cover examples, random graphs with and without cycles, and a graph of
// 80 resources in which every layer doubles the number of paths.

package creation

// A CycleError names a resource that depends on itself, directly or indirectly.
type CycleError struct{ Resource string }

func (e *CycleError) Error() string { return e.Resource + " is on a dependency cycle" }

// Steps returns each resource's step. needs maps a resource to its dependencies, which may repeat.
// Every dependency is also a key of needs.
func Steps(needs map[string][]string) (map[string]int, error) {
	panic("step 1: assign each resource its step, or find a cycle")
}
