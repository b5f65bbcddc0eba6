// # Insert Delete GetRandom O(1)
//
// A load balancer sends each request to a random healthy server, and servers join and leave all the
// time. Implement `RandomizedSet`, a set of 32-bit integers.
//
// 1. `Insert` adds a value and returns `true`, or returns `false` if it is already present.
// 2. `Remove` removes a value and returns `true`, or returns `false` if it isn't present.
// 3. `GetRandom` returns one of the values, each with the same probability and independently of
//    earlier calls, and leaves it in the set. It is never called on an empty set. Use `math/rand/v2`.
// 4. Every operation takes O(1) time on average.
//
// Example: after `Insert(1)`, `Insert(2)`, `Insert(3)` and `Remove(1)`, `GetRandom()` returns 2 or 3.
//
// How it's tested: operations are compared with a model, and thousands of random picks must be spread
// about evenly. The time per operation on a set of 64,000 values, and on one that has shrunk, is
// compared with that on a small one.

package randomset

type RandomizedSet struct {
	// Add your fields here.
}

func Constructor() RandomizedSet {
	panic("step 1: store the values by position and by value")
}

func (s *RandomizedSet) Insert(val int) bool {
	panic("step 2: add the value if it is new")
}

func (s *RandomizedSet) Remove(val int) bool {
	panic("step 3: remove the value without leaving a gap")
}

func (s *RandomizedSet) GetRandom() int {
	panic("step 4: pick a random position")
}
