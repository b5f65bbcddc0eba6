// # Min Stack
//
// A route planner extends a path one road at a time and backs up at dead ends. At every step, it needs
// the lowest bridge on the current path. Implement `MinStack`, a stack of 32-bit integers.
//
// 1. `Push` adds a value, `Pop` removes the most recent one, and `Top` returns it without removing it.
// 2. `GetMin` returns the smallest value that is currently on the stack. Values may be equal.
// 3. `Pop`, `Top` and `GetMin` are never called on an empty stack.
// 4. Every operation takes amortized O(1) time.
//
// Example: after `Push(5)` and `Push(2)`, `GetMin()` returns 2. After `Pop()`, it returns 5.
//
// How it's tested: sequences of operations are compared with a model. The time per operation on up to
// 64,000 values is compared with that on a small stack.

package minstack

type MinStack struct {
	// Add your fields here.
}

func Constructor() MinStack {
	panic("step 1: return an empty stack")
}

func (s *MinStack) Push(val int) {
	panic("step 2: add the value and update the minimum")
}

func (s *MinStack) Pop() {
	panic("step 3: remove the top and restore the minimum")
}

func (s *MinStack) Top() int {
	panic("step 4: return the top value")
}

func (s *MinStack) GetMin() int {
	panic("step 5: return the minimum without a scan")
}
