package shortener

import (
	"context"
	"errors"
	"time"
)

// ErrNotFound means that a lookup found nothing. It may be wrapped. Any other error from a cache or a
// shard means that the machine didn't respond, although a write may still have taken effect.
var ErrNotFound = errors.New("not found")

// A Link maps a short code to a URL.
type Link struct{ Code, URL string }

// An Entry is a cached URL, or "no such link" if Missing is true.
type Entry struct {
	URL     string
	Missing bool
}

// A Cluster connects an application server to the other machines.
type Cluster interface {
	// Cache returns the node that owns a string on the hash ring, or false if the ring is empty.
	Cache(name string) (Cache, bool)
	// Shard returns the database shard that owns a string.
	Shard(name string) Shard
	// TakeToken takes one of the client's rate-limit tokens, and reports whether there was one.
	TakeToken(client string) bool
	// NextID returns a number that has never been issued before.
	NextID() uint64
}

// A Cache is one cache node. It expires its entries by itself.
type Cache interface {
	Get(ctx context.Context, code string) (Entry, error)
	Set(ctx context.Context, code string, entry Entry, ttl time.Duration) error
	Delete(ctx context.Context, code string) error
}

// A Shard is a leader and its follower. Every call except ReadFollower goes to the leader.
type Shard interface {
	ReadFollower(ctx context.Context, code string) (url string, err error)
	ReadLeader(ctx context.Context, code string) (url string, err error)
	// InsertLink stores a link. Storing the same link again is harmless.
	InsertLink(ctx context.Context, link Link) error
	// FindRecord looks up an idempotency record.
	FindRecord(ctx context.Context, client, key string) (Link, error)
	// InsertRecord stores a record unless one exists, and returns whichever is now stored.
	InsertRecord(ctx context.Context, client, key string, link Link) (Link, error)
}
