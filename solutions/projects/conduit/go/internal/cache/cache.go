// Package cache keeps the articles that anonymous readers get in Redis.
//
// Deleting an entry after a write isn't enough, because a slow reader could then store what it read
// before the write. So each author has a random version, which every write deletes. A reader gets
// the version before it reads the article, and its entry only counts while that version exists.
package cache

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/redis/go-redis/v9"

	"conduit/internal/config"
	"conduit/internal/store"
)

// Source is where the articles come from after a cache miss.
type Source interface {
	Article(ctx context.Context, slug, viewerID string) (store.Article, error)
	ArticleAuthorID(ctx context.Context, slug string) (string, error)
}

// Articles is a cache-aside cache. It logs the errors of Redis, and never returns them.
type Articles struct {
	source Source
	client *redis.Client // nil if caching is off
	config config.Cache
}

type entry struct {
	AuthorID string
	Version  string
	Article  store.Article
}

// entryKey changes with the entry's format, because two releases share Redis during a rollout.
func entryKey(slug string) string {
	return "article:v2:" + slug
}

// versionKey must stay the same, so that each release invalidates the other's entries.
func versionKey(authorID string) string {
	return "author-version:" + authorID
}

// New doesn't connect yet, so the service can start while Redis is down.
func New(cfg config.Cache, source Source) (*Articles, error) {
	if cfg.URL == "" {
		return &Articles{source: source}, nil
	}
	options, err := redis.ParseURL(cfg.URL)
	if err != nil {
		return nil, fmt.Errorf("parse REDIS_URL: %w", err)
	}
	// By default, go-redis ignores a context's deadline while it waits for a reply.
	options.ContextTimeoutEnabled = true
	options.DialTimeout, options.ReadTimeout, options.WriteTimeout = cfg.Timeout, cfg.Timeout, cfg.Timeout
	// One retry replaces a broken connection. More would only slow requests down during an outage.
	options.MaxRetries = 1
	options.DialerRetries, options.DialerRetryTimeout = 1, time.Millisecond
	return &Articles{source: source, client: redis.NewClient(options), config: cfg}, nil
}

func (c *Articles) Close() error {
	if c.client == nil {
		return nil
	}
	return c.client.Close()
}

// Get returns an article for a response. A cached one only has the fields that appear in JSON.
func (c *Articles) Get(ctx context.Context, slug, viewerID string) (store.Article, error) {
	if c.client == nil || viewerID != "" {
		return c.source.Article(ctx, slug, viewerID)
	}
	article, err := c.lookup(ctx, slug)
	switch {
	case err == nil:
		return article, nil
	case errors.Is(err, redis.Nil):
		return c.fill(ctx, slug)
	default:
		slog.WarnContext(ctx, "could not read from the cache", "error", err)
		return c.source.Article(ctx, slug, "")
	}
}

// Invalidate discards the authors' articles. Call it after the transaction has ended.
func (c *Articles) Invalidate(ctx context.Context, authorIDs ...string) {
	var keys []string
	for _, id := range authorIDs {
		if id != "" {
			keys = append(keys, versionKey(id))
		}
	}
	if c.client == nil || len(keys) == 0 {
		return
	}
	// The write has happened even if its client has disconnected since.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), c.config.Timeout)
	defer cancel()
	if err := c.client.Del(ctx, keys...).Err(); err != nil {
		slog.WarnContext(ctx, "could not invalidate the cache", "error", err)
	}
}

// lookup returns redis.Nil if there is no current entry.
func (c *Articles) lookup(ctx context.Context, slug string) (store.Article, error) {
	ctx, cancel := context.WithTimeout(ctx, c.config.Timeout)
	defer cancel()
	data, err := c.client.Get(ctx, entryKey(slug)).Bytes()
	if err != nil {
		return store.Article{}, err
	}
	var cached entry
	if err := json.Unmarshal(data, &cached); err != nil {
		return store.Article{}, err
	}
	version, err := c.client.Get(ctx, versionKey(cached.AuthorID)).Result()
	if err != nil {
		return store.Article{}, err
	}
	if version != cached.Version {
		return store.Article{}, redis.Nil
	}
	return cached.Article, nil
}

func (c *Articles) fill(ctx context.Context, slug string) (store.Article, error) {
	authorID, err := c.source.ArticleAuthorID(ctx, slug)
	if err != nil {
		return store.Article{}, err
	}
	version, cacheErr := c.ensureVersion(ctx, authorID)
	article, err := c.source.Article(ctx, slug, "")
	if err != nil {
		return store.Article{}, err
	}
	if cacheErr == nil {
		cacheErr = c.save(ctx, entry{AuthorID: authorID, Version: version, Article: article})
	}
	if cacheErr != nil {
		slog.WarnContext(ctx, "could not write to the cache", "error", cacheErr)
	}
	return article, nil
}

// ensureVersion returns the author's version, and creates one if necessary. A counter wouldn't
// work, because it would repeat its values after it expires.
func (c *Articles) ensureVersion(ctx context.Context, authorID string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, c.config.Timeout)
	defer cancel()
	tx := c.client.TxPipeline()
	tx.SetNX(ctx, versionKey(authorID), rand.Text(), c.config.TTL)
	version := tx.Get(ctx, versionKey(authorID))
	_, err := tx.Exec(ctx)
	return version.Val(), err
}

func (c *Articles) save(ctx context.Context, cached entry) error {
	data, err := json.Marshal(cached)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, c.config.Timeout)
	defer cancel()
	return c.client.Set(ctx, entryKey(cached.Article.Slug), data, c.config.TTL).Err()
}
