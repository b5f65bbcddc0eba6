package store

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"conduit/internal/postgres"
)

type Article struct {
	ID             int64     `json:"-"`
	Slug           string    `json:"slug"`
	Title          string    `json:"title"`
	Summary        string    `json:"summary"`
	Description    string    `json:"description"` // The summary, for old clients.
	Language       string    `json:"language"`
	Body           string    `json:"body,omitempty"` // Lists leave it out.
	Tags           []string  `json:"tagList"`
	CreatedAt      Timestamp `json:"createdAt"`
	UpdatedAt      Timestamp `json:"updatedAt"`
	Favorited      bool      `json:"favorited"`
	FavoritesCount int       `json:"favoritesCount"`
	CommentsCount  int       `json:"commentsCount"`
	Author         Profile   `json:"author"`
}

// Draft is the validated content of a new article.
type Draft struct {
	Title, Summary, Body, Language string
	Tags                           []string
}

// ArticleChanges is a partial update, in which nil leaves a field unchanged.
type ArticleChanges struct {
	Title, Summary, Body, Language *string
	Tags                           *[]string
}

// selectArticles gets the tags as an array, so that each article is a single row.
// The counts are subqueries, because joining favorites and comments would multiply their rows.
const selectArticles = `
	SELECT articles.id, slug, title, description, CASE WHEN @with_body THEN body ELSE '' END,
		created_at, updated_at, language,
		ARRAY(SELECT tag FROM article_tags WHERE article_id = articles.id ORDER BY tag),
		EXISTS (SELECT 1 FROM favorites WHERE article_id = articles.id AND user_id = @viewer),
		(SELECT COUNT(*) FROM favorites WHERE article_id = articles.id),
		(SELECT COUNT(*) FROM comments WHERE article_id = articles.id),
		` + profileColumns + `
	FROM articles JOIN users ON users.id = author_id`

func scanArticle(row pgx.Row) (Article, error) {
	var a Article
	fields := []any{
		&a.ID, &a.Slug, &a.Title, &a.Summary, &a.Body, &a.CreatedAt.Time, &a.UpdatedAt.Time,
		&a.Language, &a.Tags, &a.Favorited, &a.FavoritesCount, &a.CommentsCount,
	}
	err := row.Scan(append(fields, a.Author.fields()...)...)
	a.Description = a.Summary
	return a, err
}

func (q *Queries) Article(ctx context.Context, slug, viewerID string) (Article, error) {
	row := q.db.QueryRow(ctx, selectArticles+` WHERE slug = @slug`,
		pgx.NamedArgs{"slug": postgres.SearchText(slug), "viewer": viewerID, "with_body": true})
	article, err := scanArticle(row)
	if errors.Is(err, pgx.ErrNoRows) {
		return Article{}, ErrArticleNotFound
	}
	if err != nil {
		return Article{}, fmt.Errorf("find article: %w", err)
	}
	return article, nil
}

func (q *Queries) ArticleAuthorID(ctx context.Context, slug string) (string, error) {
	var id string
	err := q.db.QueryRow(ctx, `SELECT author_id FROM articles WHERE slug = $1`, postgres.SearchText(slug)).Scan(&id)
	if errors.Is(err, pgx.ErrNoRows) {
		return "", ErrArticleNotFound
	}
	if err != nil {
		return "", fmt.Errorf("find author: %w", err)
	}
	return id, nil
}

// LockArticle returns an article, and makes its other writers wait until the transaction ends.
func (q *Queries) LockArticle(ctx context.Context, slug, viewerID string) (Article, error) {
	// The lock needs its own statement. After waiting for it, a statement sees the new version of
	// the locked row, but still the old tags and favorites.
	locked, err := q.db.Exec(ctx, `SELECT 1 FROM articles WHERE slug = $1 FOR UPDATE`, postgres.SearchText(slug))
	if err != nil {
		return Article{}, fmt.Errorf("lock article: %w", err)
	}
	if locked.RowsAffected() == 0 {
		return Article{}, ErrArticleNotFound
	}
	return q.Article(ctx, slug, viewerID)
}

// CreateArticle writes several rows, so it must run in a transaction.
func (q *Queries) CreateArticle(ctx context.Context, authorID string, draft Draft) (Article, error) {
	slug := newSlug(draft.Title)
	var id int64
	err := q.db.QueryRow(ctx, `
		INSERT INTO articles (author_id, slug, title, description, body, language)
		VALUES ($1, $2, $3, $4, $5, $6) RETURNING id`,
		authorID, slug, draft.Title, draft.Summary, draft.Body, draft.Language).Scan(&id)
	if err != nil {
		return Article{}, fmt.Errorf("insert article: %w", err)
	}
	if err := q.addTags(ctx, id, draft.Tags); err != nil {
		return Article{}, err
	}
	return q.Article(ctx, slug, authorID)
}

// UpdateArticle must run in the transaction that locked old.
func (q *Queries) UpdateArticle(ctx context.Context, old Article, changes ArticleChanges) (Article, error) {
	slug := old.Slug
	if changes.Title != nil && !hasSameWords(*changes.Title, old.Title) {
		slug = newSlug(*changes.Title)
	}
	// A nil pointer is bound as NULL, so COALESCE keeps the old value.
	_, err := q.db.Exec(ctx, `
		UPDATE articles
		SET slug = $1, title = COALESCE($2, title), description = COALESCE($3, description),
			body = COALESCE($4, body), language = COALESCE($5, language), updated_at = statement_timestamp()
		WHERE id = $6`,
		slug, changes.Title, changes.Summary, changes.Body, changes.Language, old.ID)
	if err != nil {
		return Article{}, fmt.Errorf("update article: %w", err)
	}
	if changes.Tags != nil {
		_, err := q.db.Exec(ctx, `DELETE FROM article_tags WHERE article_id = $1`, old.ID)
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
	if _, err := q.db.Exec(ctx, `DELETE FROM articles WHERE id = $1`, id); err != nil {
		return fmt.Errorf("delete article: %w", err)
	}
	return nil
}

func (q *Queries) SetFavorite(ctx context.Context, articleID int64, userID string, favorite bool) error {
	query := `DELETE FROM favorites WHERE article_id = $1 AND user_id = $2`
	if favorite {
		query = `INSERT INTO favorites (article_id, user_id) VALUES ($1, $2) ON CONFLICT DO NOTHING`
	}
	if _, err := q.db.Exec(ctx, query, articleID, userID); err != nil {
		return fmt.Errorf("set favorite: %w", err)
	}
	return nil
}

func (q *Queries) addTags(ctx context.Context, articleID int64, tags []string) error {
	// pgx sends a slice as an array. A pgx.Batch would still run one statement for each tag.
	const query = `INSERT INTO article_tags (article_id, tag) SELECT $1, unnest($2::text[])`
	if _, err := q.db.Exec(ctx, query, articleID, tags); err != nil {
		return fmt.Errorf("insert tags: %w", err)
	}
	return nil
}

func (q *Queries) Tags(ctx context.Context) ([]string, error) {
	tags, err := postgres.QueryAll(ctx, q.db, scanTag, `SELECT DISTINCT tag FROM article_tags ORDER BY tag`)
	if err != nil {
		return nil, fmt.Errorf("list tags: %w", err)
	}
	return tags, nil
}

func scanTag(row pgx.Row) (string, error) {
	var tag string
	err := row.Scan(&tag)
	return tag, err
}
