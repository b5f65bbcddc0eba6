// # Time Based Key-Value Store
//
// During an incident review, you need to know which value a setting had at a given time. Implement
// `TimeMap`, a key-value store that keeps every version.
//
// 1. `Set` stores a value for a key at a timestamp. Each call to `Set` has a greater timestamp than
//    the previous one.
// 2. `Get` returns the key's value with the greatest timestamp that is less than or equal to the
//    requested one, or `""` if there is none. It may ask about any time.
// 3. Keys and values are nonempty strings of lowercase letters and digits. Timestamps are 1 to 10^7.
// 4. Both operations take O(log n) time or less for n versions.
//
// Example: after `Set("mode", "a", 10)` and `Set("mode", "b", 20)`, `Get("mode", 15)` returns `"a"`.
//
// How it's tested: sequences of operations are compared with a model. The time per call with 100,000
// versions or 50,000 keys is compared with that in a small store.

package timemap

type TimeMap struct {
	// Add your fields here.
}

func Constructor() TimeMap {
	panic("step 1: keep a history for each key")
}

func (m *TimeMap) Set(key string, value string, timestamp int) {
	panic("step 2: add a version to the key's history")
}

func (m *TimeMap) Get(key string, timestamp int) string {
	panic("step 3: binary search the key's history")
}
