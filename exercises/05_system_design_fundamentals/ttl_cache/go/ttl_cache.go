// # In-memory cache with TTL expiration
//
// Exchange rates come from a slow server, and a rate that is up to a minute old is good enough. So
// you cache each response with a time to live (TTL) of one minute.
//
// Implement `Put` and `Get`. They don't read a clock. Instead, every call passes in the current
// time, `now`, which never goes backward.
//
// 1. `Get` returns the value from the key's most recent `Put` and true, or "" and false on a miss.
// 2. Once the TTL has passed since that `Put`, `Get` is a miss.
// 3. Every `Put` resets the key's TTL, even if the value hasn't changed.
// 4. Each key expires independently.
//
// Example with a TTL of one minute: you put "1.08" under "eur" at 12:00:00. `Get` returns it at
// 12:00:59, and misses at 12:01:00.
//
// Before you start: does an entry have to be removed at the moment it expires?
//
// How it's tested: one goroutine looks up keys around their expiration, and compares random calls
// with a model.

package ttlcache

import "time"

type entry struct {
	value   string
	expires time.Time
}

// A Cache holds strings for a limited time.
type Cache struct {
	ttl     time.Duration
	entries map[string]entry
}

// New returns an empty cache.
func New(ttl time.Duration) *Cache {
	return &Cache{ttl: ttl, entries: map[string]entry{}}
}

// Put stores a value, which may be empty.
func (c *Cache) Put(key, value string, now time.Time) {
	panic("step 1: store the value with its expiration time")
}

// Get looks up a key.
func (c *Cache) Get(key string, now time.Time) (value string, ok bool) {
	panic("step 2: return the value, unless it has expired")
}
