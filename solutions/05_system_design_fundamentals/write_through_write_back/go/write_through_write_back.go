package scores

import (
	"context"
	"fmt"
	"slices"
)

// A WriteThrough cache saves every value before Put returns.
type WriteThrough struct {
	store Store
	cache *lru
}

// NewWriteThrough returns an empty cache. capacity is at least 1.
func NewWriteThrough(store Store, capacity int) *WriteThrough {
	return &WriteThrough{store: store, cache: newLRU(capacity)}
}

// Get returns the key's latest value.
func (c *WriteThrough) Get(ctx context.Context, key string) (int64, error) {
	if value, ok := c.cache.get(key); ok {
		return value, nil
	}

	value, err := c.store.Read(ctx, key)
	if err != nil {
		return 0, fmt.Errorf("read %q: %w", key, err)
	}

	c.cache.put(key, value)
	return value, nil
}

// Put sets the key's value.
func (c *WriteThrough) Put(ctx context.Context, key string, value int64) error {
	// The store comes first, so that the cache never serves a value that failed to save.
	if err := c.store.Write(ctx, key, value); err != nil {
		return fmt.Errorf("write %q: %w", key, err)
	}

	c.cache.put(key, value)
	return nil
}

// A Write is a value that still has to be written to the store.
type Write struct {
	Key     string
	Value   int64
	Version uint64 // You choose this number. It is passed back unchanged to Confirm.
}

// A WriteBack cache saves a value when it is evicted, or when a flusher asks for it.
type WriteBack struct {
	store Store
	cache *lru
	dirty []Write // One for each dirty key, starting with the key that has been dirty the longest.
	puts  uint64  // The number of writes so far, which gives each one a unique version.
}

// NewWriteBack returns an empty cache. capacity is at least 1.
func NewWriteBack(store Store, capacity int) *WriteBack {
	return &WriteBack{store: store, cache: newLRU(capacity)}
}

// Put sets the key's value.
func (c *WriteBack) Put(ctx context.Context, key string, value int64) error {
	if err := c.insert(ctx, key, value); err != nil {
		return err
	}

	c.puts++
	write := Write{Key: key, Value: value, Version: c.puts}
	if i := c.dirtyIndex(key); i >= 0 {
		// Keep the key's position, or a frequently written key might never be flushed.
		c.dirty[i] = write
	} else {
		c.dirty = append(c.dirty, write)
	}
	return nil
}

// Get returns the key's latest value.
func (c *WriteBack) Get(ctx context.Context, key string) (int64, error) {
	if value, ok := c.cache.get(key); ok {
		return value, nil
	}

	value, err := c.store.Read(ctx, key)
	if err != nil {
		return 0, fmt.Errorf("read %q: %w", key, err)
	}

	// Even a read can evict a dirty key.
	if err := c.insert(ctx, key, value); err != nil {
		return 0, err
	}
	return value, nil
}

// DirtyKeys returns the keys whose latest Put a crash could lose, in any order, in a new slice.
func (c *WriteBack) DirtyKeys() []string {
	var keys []string
	for _, write := range c.dirty {
		keys = append(keys, write.Key)
	}
	return keys
}

// NextWrite returns the write that the flusher should send next, or false if no key is dirty.
func (c *WriteBack) NextWrite() (Write, bool) {
	if len(c.dirty) == 0 {
		return Write{}, false
	}
	return c.dirty[0], true
}

// Confirm records that the store has accepted a write. It is never called for a failed one.
func (c *WriteBack) Confirm(write Write) {
	// Match the version instead of the key. After a newer Put, the key has to stay dirty.
	c.dirty = slices.DeleteFunc(c.dirty, func(pending Write) bool { return pending.Version == write.Version })
}

// insert caches a value, first flushing any dirty entry that it would evict.
func (c *WriteBack) insert(ctx context.Context, key string, value int64) error {
	if victim, ok := c.cache.victim(key); ok {
		if err := c.flush(ctx, victim); err != nil {
			return err
		}
	}

	c.cache.put(key, value)
	return nil
}

// flush writes the key to the store if it is dirty.
func (c *WriteBack) flush(ctx context.Context, key string) error {
	i := c.dirtyIndex(key)
	if i < 0 {
		return nil
	}

	if err := c.store.Write(ctx, key, c.dirty[i].Value); err != nil {
		return fmt.Errorf("flush %q: %w", key, err)
	}

	c.dirty = slices.Delete(c.dirty, i, i+1)
	return nil
}

func (c *WriteBack) dirtyIndex(key string) int {
	return slices.IndexFunc(c.dirty, func(pending Write) bool { return pending.Key == key })
}
