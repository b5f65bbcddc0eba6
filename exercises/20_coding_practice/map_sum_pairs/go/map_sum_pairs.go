// # Map Sum Pairs
//
// A storage dashboard shows how much space each part of a bucket uses, such as all objects whose names
// start with "log". Implement `MapSum`.
//
// 1. `Insert` sets the value of a key. If the key already exists, the new value replaces the old one.
// 2. `Sum` returns the total of the values of all keys that start with `prefix`, or 0 if there are
//    none. A key is a prefix of itself.
// 3. Keys and prefixes have 1 to 50 lowercase letters, and values are between 1 and 1,000.
// 4. The time for a call may depend on the length of its argument, but not on the number of keys.
//
// Example: after `Insert("log", 5)` and `Insert("logo", 2)`, `Sum("log")` is 7. After a further
// `Insert("log", 1)`, it is 3.
//
// How it's tested: sequences of operations are compared with a model. The time per call must stay
// about the same as the map grows to 32,000 keys.

package mapsum

type MapSum struct {
	// Add your fields here.
}

func Constructor() MapSum {
	panic("step 1: decide what to store for each prefix")
}

func (m *MapSum) Insert(key string, val int) {
	panic("step 2: set the value and update the sums")
}

func (m *MapSum) Sum(prefix string) int {
	panic("step 3: look up the prefix")
}
