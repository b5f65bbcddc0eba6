// # Garbage collection: find unreachable objects
//
// A script interpreter leaks memory until it is restarted. Its old objects form reference cycles,
// so their reference counts never drop to 0. Implement `Garbage`, which finds those objects the way
// a tracing garbage collector does.
//
// 1. Every root is live, and so is every object that a live object references.
// 2. Return all the other objects in ascending order.
// 3. Don't modify the arguments, because the program is still using them.
// 4. Take time proportional to the number of objects and references.
//
// Example: with the references `[[1], [], [3, 1], [2]]` and root 0, the garbage is `[2, 3]`. These
// two objects reference each other and even the live object 1, but they aren't reachable from any
// root.
//
// How it's tested: the tests cover examples, random heaps and chains of 300,000 objects.

package collector

// Garbage returns the unreachable objects. Objects are numbered from 0. refs[i] lists the objects that
// object i references, and roots lists those that the program holds directly. A list may have duplicates.
func Garbage(refs [][]int, roots []int) []int {
	panic("step 1: mark everything that is reachable, then collect the rest")
}
