package cacheaside

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"
)

const (
	TTL         = time.Minute
	Jitter      = 10 * time.Second
	NegativeTTL = 5 * time.Second
)

var (
	ErrMiss     = errors.New("cache miss")
	ErrNotFound = errors.New("no such row")
)

// An Entry is a cached value, or a negative entry if Missing is true.
type Entry struct {
	Value   string
	Missing bool
}

// A Cache expires its entries by itself, as Redis does.
type Cache interface {
	// Get returns ErrMiss if there is no entry.
	Get(ctx context.Context, key string) (Entry, error)
	Set(ctx context.Context, key string, entry Entry, ttl time.Duration) error
	Delete(ctx context.Context, key string) error
}

// A Source is the database.
type Source interface {
	// Read returns ErrNotFound if there is no row.
	Read(ctx context.Context, key string) (string, error)
	Write(ctx context.Context, key, value string) error
}

// A Store uses the same keys for its cache and its source.
type Store struct {
	Cache  Cache
	Source Source
}

// Get returns the key's value, which may be empty, or ErrNotFound if there is no row.
func (s *Store) Get(ctx context.Context, key string) (string, error) {
	if entry, err := s.Cache.Get(ctx, key); err == nil {
		if entry.Missing {
			return "", ErrNotFound
		}
		return entry.Value, nil
	}
	value, err := s.Source.Read(ctx, key)
	// A failed Set only costs another miss.
	switch {
	case err == nil:
		_ = s.Cache.Set(ctx, key, Entry{Value: value}, TTL+rand.N(Jitter))
	case errors.Is(err, ErrNotFound):
		_ = s.Cache.Set(ctx, key, Entry{Missing: true}, NegativeTTL)
	}
	return value, err
}

// Put stores a value, and returns the source's error, if any.
func (s *Store) Put(ctx context.Context, key, value string) error {
	err := s.Source.Write(ctx, key, value)
	// The deletion outlives the request, so it needs a timeout of its own.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	_ = s.Cache.Delete(ctx, key)
	return err
}
