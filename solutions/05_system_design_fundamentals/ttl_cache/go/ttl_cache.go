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
	c.entries[key] = entry{value: value, expires: now.Add(c.ttl)}
}

// Get looks up a key.
func (c *Cache) Get(key string, now time.Time) (value string, ok bool) {
	e, ok := c.entries[key]
	if !ok || !now.Before(e.expires) {
		return "", false
	}
	return e.value, true
}
