// # URL shortener with caching, sharding and idempotency keys
//
// Your URL shortener has grown to five application servers, four cache nodes and three database
// shards, each with a leader and a follower. Read `cluster.go`, and then implement `Encode`,
// `Resolve` and `Create`. Any server may receive the next request, so keep no state of your own.
//
// 1. A link is stored on `Shard(code)` and cached on `Cache(code)`.
// 2. `Resolve` tries the cache, then the follower, then the leader, and stops as soon as it knows
//    the result.
// 3. Only the leader can establish that a link doesn't exist, because a follower may be lagging or
//    down.
// 4. `Resolve` caches a result from the database: a URL for `TTL`, and "no such link" for
//    `NegativeTTL`.
// 5. Every call gets the request's context, and none is retried.
// 6. If a call to a leader fails, return `ErrUnavailable` without caching anything.
// 7. A failed cache call never causes an error, and neither does a cluster without cache nodes.
// 8. An idempotency record on `Shard(key)` maps a client and its idempotency key to a link.
// 9. The same client and key must never store two links, even if a call fails partway through or
//    two servers handle the key concurrently.
// 10. Whenever `Create` returns a code, it has stored the link and then deleted the code's cache
//     entry, because someone may have requested the code before it existed.
//
// The doc comments specify the rest. You may wrap the errors that you return.
//
// Example: `Create` with the key "k1" gets ID 100,000 and stores a record that maps k1 to "Q0u".
// The leader of the link's shard is down, so it returns `ErrUnavailable`. The retry finds the
// record, stores the link and returns "Q0u".
//
// Before you start: why must the record be stored before the link?
//
// How it's tested: a fake cluster records your calls. The tests inject a failure before and after
// each write, let another server win a race for the record, and send random requests while machines
// fail and recover. URLs and keys are used exactly as they are given.

package shortener

import (
	"context"
	"errors"
	"time"
)

const (
	Digits      = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
	TTL         = time.Hour
	NegativeTTL = 5 * time.Second
)

var (
	ErrRateLimited = errors.New("rate limited")           // 429
	ErrKeyReused   = errors.New("idempotency key reused") // 422
	ErrUnavailable = errors.New("database unavailable")   // 503
)

// Encode writes a number in base 62, using Digits and no padding.
func Encode(id uint64) string {
	panic("step 1: write the number in base 62")
}

// Resolve returns a code's URL, or ErrNotFound if there is no such link. A cache hit isn't written back.
func Resolve(ctx context.Context, cluster Cluster, code string) (string, error) {
	panic("step 2: try the cache, then the follower, then the leader")
}

// Create creates a link to url and returns its code.
//
// If there is no idempotency record yet, the request takes one rate-limit token, and its code encodes
// the next ID. If no token is available, it returns ErrRateLimited and stores nothing.
//
// A request that finds a record takes no token and returns the record's code. If the record has a
// different URL, it returns ErrKeyReused and stores nothing.
func Create(ctx context.Context, cluster Cluster, client, key, url string) (string, error) {
	panic("step 3: find or create the record, then store the link")
}
