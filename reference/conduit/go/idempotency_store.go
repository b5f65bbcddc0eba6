package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
)

const maxIdempotencyKeyLength = 255

var errKeyReused = newAPIError(http.StatusUnprocessableEntity, "idempotency_key", "was used for another article")

// CreateArticleOnce creates an article, or returns the one that an earlier request with this key
// created. It must run in a transaction, so that two requests can't both find the key unused, and
// a crash can't leave an article without its key.
func (q *Queries) CreateArticleOnce(ctx context.Context, authorID, key string, draft Draft) (Article, error) {
	fingerprint := draft.fingerprint()
	var slug string
	var original []byte
	err := q.db.QueryRowContext(ctx, `
		SELECT slug, fingerprint FROM idempotency_keys JOIN articles ON articles.id = article_id
		WHERE user_id = ? AND key = ?`,
		authorID, key).Scan(&slug, &original)
	if err == nil {
		if !bytes.Equal(fingerprint, original) {
			return Article{}, errKeyReused
		}
		return q.Article(ctx, slug, authorID)
	}
	if !errors.Is(err, sql.ErrNoRows) {
		return Article{}, fmt.Errorf("find idempotency key: %w", err)
	}

	article, err := q.CreateArticle(ctx, authorID, draft)
	if err != nil {
		return Article{}, err
	}
	_, err = q.db.ExecContext(ctx,
		`INSERT INTO idempotency_keys (user_id, key, fingerprint, article_id) VALUES (?, ?, ?, ?)`,
		authorID, key, fingerprint, article.ID)
	if err != nil {
		return Article{}, fmt.Errorf("insert idempotency key: %w", err)
	}
	return article, nil
}

// fingerprint identifies the original request even after the article has been edited. The fields
// are quoted, so "ab" followed by "c" differs from "a" followed by "bc".
func (d Draft) fingerprint() []byte {
	hash := sha256.New()
	fmt.Fprintf(hash, "%+q %+q %+q %+q", d.Title, d.Description, d.Body, d.Tags)
	return hash.Sum(nil)
}
