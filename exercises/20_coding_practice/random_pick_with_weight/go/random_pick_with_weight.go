// # Random Pick with Weight
//
// A load balancer sends each server a share of the requests that is proportional to its weight.
// Implement `Solution`, which receives the weights `w` and picks a server for each request.
//
// 1. `PickIndex` returns index `i` with a probability of `w[i]` divided by the sum of the weights,
//    independently of earlier picks. Use `math/rand/v2`.
// 2. There are 1 to 100,000 weights between 1 and 100,000.
// 3. `Constructor` takes O(n) time and `PickIndex` takes O(log n) time, however large the weights
//    are.
//
// Example: with `w = [1, 3]`, `PickIndex()` returns 0 a quarter of the time, and 1 otherwise.
//
// How it's tested: the tests count how often each index is picked, and the counts must be roughly
// proportional to the weights. The time of a pick among up to 100,000 weights is compared with that
// among a few hundred.

package weighted

type Solution struct {
	// Add your fields here.
}

func Constructor(w []int) Solution {
	panic("step 1: compute the prefix sums")
}

func (s *Solution) PickIndex() int {
	panic("step 2: draw a random number and find its owner")
}
