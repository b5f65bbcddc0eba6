package store

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"
)

// CreateArticleOnce creates an article, or returns the one that an earlier request with this key
// created. It must run in a transaction, so that two requests can't both find the key unused, and
// a crash can't leave an article without its key.
func (q *Queries) CreateArticleOnce(ctx context.Context, authorID, key string, draft Draft) (Article, error) {
	// An unused key has no row to lock, so requests take turns on the author's row instead.
	_, err := q.lockUser(ctx, authorID)
	if err != nil {
		return Article{}, err
	}
	fingerprint := draft.fingerprint()
	var slug string
	var original []byte
	// FOR SHARE keeps the article from being renamed or deleted before it is read below.
	err = q.db.QueryRow(ctx, `
		SELECT slug, fingerprint FROM idempotency_keys JOIN articles ON articles.id = article_id
		WHERE user_id = $1 AND key = $2 FOR SHARE OF articles`,
		authorID, []byte(key)).Scan(&slug, &original)
	if err == nil {
		if !bytes.Equal(fingerprint, original) {
			return Article{}, ErrKeyReused
		}
		return q.Article(ctx, slug, authorID)
	}
	if !errors.Is(err, pgx.ErrNoRows) {
		return Article{}, fmt.Errorf("find idempotency key: %w", err)
	}

	article, err := q.CreateArticle(ctx, authorID, draft)
	if err != nil {
		return Article{}, err
	}
	_, err = q.db.Exec(ctx,
		`INSERT INTO idempotency_keys (user_id, key, fingerprint, article_id) VALUES ($1, $2, $3, $4)`,
		authorID, []byte(key), fingerprint, article.ID)
	if err != nil {
		return Article{}, fmt.Errorf("insert idempotency key: %w", err)
	}
	return article, nil
}

// fingerprint identifies the original request even after the article has been edited. The fields
// are quoted, so "ab" followed by "c" differs from "a" followed by "bc".
// The language is left out, because the previous release must compute the same fingerprint.
func (d Draft) fingerprint() []byte {
	hash := sha256.New()
	fmt.Fprintf(hash, "%+q %+q %+q %+q", d.Title, d.Summary, d.Body, d.Tags)
	return hash.Sum(nil)
}
