// # LRU cache with O(1) operations
//
// A service caches query results in memory, up to `capacity` entries. Implement a generic cache that keeps
// the most recently used ones. Only one goroutine uses it. You may use `container/list`.
//
// 1. `Get` marks the key that it finds as the most recently used.
// 2. `Put` does the same for the key that it inserts or updates.
// 3. Inserting a new key into a full cache evicts the least recently used (LRU) entry.
// 4. Nothing else evicts an entry.
// 5. `Remove` frees its entry's room without changing the order of the others.
// 6. Every method takes O(1) time on average.
// 7. Memory use depends on the capacity, and doesn't grow with the number of calls.
//
// Example: with a capacity of 2, after `Put("a", 1)`, `Put("b", 2)` and `Get("a")`, `Put("c", 3)` evicts "b".
//
// How it's tested: sequences of calls are compared with a model. The tests also measure the live heap, and
// compare the time per call in caches of up to 16,000 entries.

package lru

// A Cache can hold any key and value, including zero values.
type Cache[K comparable, V any] struct {
	// Add your fields here.
}

// New returns an empty cache. capacity is at least 1.
func New[K comparable, V any](capacity int) *Cache[K, V] {
	panic("step 1: set up the data structures")
}

// Put inserts a key, or replaces its value.
func (c *Cache[K, V]) Put(key K, value V) {
	panic("step 2: insert or update, and evict if necessary")
}

// Get returns the zero value and false if the key is missing.
func (c *Cache[K, V]) Get(key K) (value V, ok bool) {
	panic("step 3: look up the key, and mark it as used")
}

// Len returns the number of entries.
func (c *Cache[K, V]) Len() int {
	panic("step 4: return the number of entries")
}

// Remove deletes a key, and reports whether it was present.
func (c *Cache[K, V]) Remove(key K) bool {
	panic("step 5: remove the entry")
}
