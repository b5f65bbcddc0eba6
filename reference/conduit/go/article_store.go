package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
)

type Article struct {
	ID             int64    `json:"-"`
	Slug           string   `json:"slug"`
	Title          string   `json:"title"`
	Description    string   `json:"description"`
	Body           string   `json:"body,omitempty"` // Lists leave it out.
	Tags           []string `json:"tagList"`
	CreatedAt      string   `json:"createdAt"`
	UpdatedAt      string   `json:"updatedAt"`
	Favorited      bool     `json:"favorited"`
	FavoritesCount int      `json:"favoritesCount"`
	Author         Profile  `json:"author"`
}

// Draft is the validated content of a new article.
type Draft struct {
	Title, Description, Body string
	Tags                     []string
}

// ArticleChanges is a partial update, in which nil leaves a field unchanged.
type ArticleChanges struct {
	Title, Description, Body *string
	Tags                     *[]string
}

// selectArticles gets the tags as a JSON array, so that each article is a single row.
const selectArticles = `
	SELECT articles.id, slug, title, description, IIF(:with_body, body, ''), created_at, updated_at,
		(SELECT json_group_array(tag) FROM article_tags WHERE article_id = articles.id),
		EXISTS (SELECT 1 FROM favorites WHERE article_id = articles.id AND user_id = :viewer),
		(SELECT COUNT(*) FROM favorites WHERE article_id = articles.id),
		` + profileColumns + `
	FROM articles JOIN users ON users.id = author_id`

func scanArticle(row scanner) (Article, error) {
	var a Article
	var tags []byte
	fields := []any{
		&a.ID, &a.Slug, &a.Title, &a.Description, &a.Body, &a.CreatedAt, &a.UpdatedAt, &tags,
		&a.Favorited, &a.FavoritesCount,
	}
	if err := row.Scan(append(fields, a.Author.fields()...)...); err != nil {
		return Article{}, err
	}
	if err := json.Unmarshal(tags, &a.Tags); err != nil {
		return Article{}, fmt.Errorf("decode tags: %w", err)
	}
	slices.Sort(a.Tags)
	return a, nil
}

func (q *Queries) Article(ctx context.Context, slug, viewerID string) (Article, error) {
	row := q.db.QueryRowContext(ctx, selectArticles+` WHERE slug = :slug`,
		sql.Named("slug", slug), sql.Named("viewer", viewerID), sql.Named("with_body", true))
	article, err := scanArticle(row)
	if errors.Is(err, sql.ErrNoRows) {
		return Article{}, errArticleNotFound
	}
	if err != nil {
		return Article{}, fmt.Errorf("find article: %w", err)
	}
	return article, nil
}

// CreateArticle writes several rows, so it must run in a transaction.
func (q *Queries) CreateArticle(ctx context.Context, authorID string, draft Draft) (Article, error) {
	slug, now := newSlug(draft.Title), timestamp()
	var id int64
	err := q.db.QueryRowContext(ctx, `
		INSERT INTO articles (author_id, slug, title, description, body, created_at, updated_at)
		VALUES (?, ?, ?, ?, ?, ?, ?) RETURNING id`,
		authorID, slug, draft.Title, draft.Description, draft.Body, now, now).Scan(&id)
	if err != nil {
		return Article{}, fmt.Errorf("insert article: %w", err)
	}
	if err := q.addTags(ctx, id, draft.Tags); err != nil {
		return Article{}, err
	}
	return q.Article(ctx, slug, authorID)
}

// UpdateArticle must run in the transaction that read old.
func (q *Queries) UpdateArticle(ctx context.Context, old Article, changes ArticleChanges) (Article, error) {
	slug := old.Slug
	if changes.Title != nil && !hasSameWords(*changes.Title, old.Title) {
		slug = newSlug(*changes.Title)
	}
	// A nil pointer is bound as NULL, so COALESCE keeps the old value.
	_, err := q.db.ExecContext(ctx, `
		UPDATE articles
		SET slug = ?, title = COALESCE(?, title), description = COALESCE(?, description),
			body = COALESCE(?, body), updated_at = ?
		WHERE id = ?`,
		slug, changes.Title, changes.Description, changes.Body, timestamp(), old.ID)
	if err != nil {
		return Article{}, fmt.Errorf("update article: %w", err)
	}
	if changes.Tags != nil {
		_, err := q.db.ExecContext(ctx, `DELETE FROM article_tags WHERE article_id = ?`, old.ID)
		if err != nil {
			return Article{}, fmt.Errorf("delete tags: %w", err)
		}
		if err := q.addTags(ctx, old.ID, *changes.Tags); err != nil {
			return Article{}, err
		}
	}
	return q.Article(ctx, slug, old.Author.ID)
}

// DeleteArticle relies on ON DELETE CASCADE to delete the rows that refer to the article.
func (q *Queries) DeleteArticle(ctx context.Context, id int64) error {
	if _, err := q.db.ExecContext(ctx, `DELETE FROM articles WHERE id = ?`, id); err != nil {
		return fmt.Errorf("delete article: %w", err)
	}
	return nil
}

func (q *Queries) SetFavorite(ctx context.Context, articleID int64, userID string, favorite bool) error {
	query := `DELETE FROM favorites WHERE article_id = ? AND user_id = ?`
	if favorite {
		query = `INSERT INTO favorites (article_id, user_id) VALUES (?, ?) ON CONFLICT DO NOTHING`
	}
	if _, err := q.db.ExecContext(ctx, query, articleID, userID); err != nil {
		return fmt.Errorf("set favorite: %w", err)
	}
	return nil
}

func (q *Queries) addTags(ctx context.Context, articleID int64, tags []string) error {
	const query = `INSERT INTO article_tags (article_id, tag) VALUES (?, ?)`
	for _, tag := range tags {
		if _, err := q.db.ExecContext(ctx, query, articleID, tag); err != nil {
			return fmt.Errorf("insert tag: %w", err)
		}
	}
	return nil
}

func (q *Queries) Tags(ctx context.Context) ([]string, error) {
	tags, err := queryAll(ctx, q.db, scanTag, `SELECT DISTINCT tag FROM article_tags ORDER BY tag`)
	if err != nil {
		return nil, fmt.Errorf("list tags: %w", err)
	}
	return tags, nil
}

func scanTag(row scanner) (string, error) {
	var tag string
	err := row.Scan(&tag)
	return tag, err
}
