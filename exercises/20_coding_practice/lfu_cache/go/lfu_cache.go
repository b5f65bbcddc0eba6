// # LFU Cache
//
// A nightly job reads every product once, which flushes the popular products out of an LRU cache. A
// least frequently used (LFU) cache keeps them. Implement `LFUCache`. You may use `container/list`.
//
// 1. `Get` returns the value for a key, or -1. `Put` inserts a key or replaces its value.
// 2. Each entry has a use count, which starts at 1. Every `Get` or `Put` of a key that is already in
//    the cache increments it. An evicted key's count is forgotten.
// 3. If the cache is full, `Put` of a new key first evicts the entry with the lowest count. If there
//    is a tie, it evicts the least recently used of those entries.
// 4. The capacity is 1 to 50,000, and keys and values are at least 0.
// 5. Aim for O(1) time per operation. The tests also accept O(log n), but not O(n).
//
// Example: with a capacity of 2, after `Put(1, 10)`, `Get(1)` and `Put(2, 20)`, `Put(3, 30)` evicts
// 2.
//
// How it's tested: sequences of operations are compared with a model. The time per operation may grow
// only slowly as the cache grows to 50,000 entries.

package lfu

type LFUCache struct {
	// Add your fields here.
}

func Constructor(capacity int) LFUCache {
	panic("step 1: store the entries by key and by use count")
}

func (c *LFUCache) Get(key int) int {
	panic("step 2: look up the key and count the use")
}

func (c *LFUCache) Put(key int, value int) {
	panic("step 3: insert or update, and evict if needed")
}
