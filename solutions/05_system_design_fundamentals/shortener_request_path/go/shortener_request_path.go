package shortener

import (
	"context"
	"errors"
	"fmt"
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
	const base = uint64(len(Digits))

	last := string(Digits[id%base])
	if id < base {
		return last
	}
	return Encode(id/base) + last
}

// Resolve returns a code's URL, or ErrNotFound if there is no such link. A cache hit isn't written back.
func Resolve(ctx context.Context, cluster Cluster, code string) (string, error) {
	cache, hasCache := cluster.Cache(code)
	if hasCache {
		// A cache failure counts as a miss, because the database can still serve the request.
		if entry, err := cache.Get(ctx, code); err == nil {
			if entry.Missing {
				return "", ErrNotFound
			}
			return entry.URL, nil
		}
	}

	shard := cluster.Shard(code)
	url, err := shard.ReadFollower(ctx, code)
	if err != nil {
		// Ask the leader even after ErrNotFound, because a lagging follower may not have the link yet.
		url, err = shard.ReadLeader(ctx, code)
	}

	entry, ttl := Entry{URL: url}, TTL
	if errors.Is(err, ErrNotFound) {
		// Negative caching keeps repeated requests for an unknown code away from the leader.
		entry, ttl = Entry{Missing: true}, NegativeTTL
	} else if err != nil {
		return "", unavailable(err)
	}

	if hasCache {
		_ = cache.Set(ctx, code, entry, ttl) // A failure only costs another miss.
	}
	return url, err
}

// Create creates a link to url and returns its code.
//
// If there is no idempotency record yet, the request takes one rate-limit token, and its code encodes
// the next ID. If no token is available, it returns ErrRateLimited and stores nothing.
//
// A request that finds a record takes no token and returns the record's code. If the record has a
// different URL, it returns ErrKeyReused and stores nothing.
func Create(ctx context.Context, cluster Cluster, client, key, url string) (string, error) {
	// The record and the link may be on different shards, so they can't be stored atomically. The record
	// comes first because it determines the code, which every retry then reuses.
	records := cluster.Shard(key)
	link, err := records.FindRecord(ctx, client, key)
	if errors.Is(err, ErrNotFound) {
		if !cluster.TakeToken(client) {
			return "", ErrRateLimited
		}

		link = Link{Code: Encode(cluster.NextID()), URL: url}
		// If another server got there first, continue with its link.
		link, err = records.InsertRecord(ctx, client, key, link)
	}
	if err != nil {
		return "", unavailable(err)
	}
	if link.URL != url {
		return "", ErrKeyReused
	}

	// An earlier attempt may have stopped after the record, so a retry repeats these steps.
	if err := cluster.Shard(link.Code).InsertLink(ctx, link); err != nil {
		return "", unavailable(err)
	}

	// Someone may have requested the code before it existed.
	if cache, ok := cluster.Cache(link.Code); ok {
		_ = cache.Delete(ctx, link.Code) // A negative entry expires soon anyway.
	}
	return link.Code, nil
}

func unavailable(cause error) error { return fmt.Errorf("%w: %w", ErrUnavailable, cause) }
