package store

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"conduit/internal/postgres"
)

type Comment struct {
	ID        int64     `json:"id"`
	Body      string    `json:"body"`
	CreatedAt Timestamp `json:"createdAt"`
	UpdatedAt Timestamp `json:"updatedAt"`
	Author    Profile   `json:"author"`
}

// selectComments always filters by article, so a comment can't be reached through another one.
const selectComments = `
	SELECT comments.id, body, created_at, updated_at, ` + profileColumns + `
	FROM comments JOIN users ON users.id = author_id
	WHERE article_id = @article`

func scanComment(row pgx.Row) (Comment, error) {
	var c Comment
	fields := []any{&c.ID, &c.Body, &c.CreatedAt.Time, &c.UpdatedAt.Time}
	err := row.Scan(append(fields, c.Author.fields()...)...)
	return c, err
}

func (q *Queries) Comment(ctx context.Context, articleID, id int64, viewerID string) (Comment, error) {
	row := q.db.QueryRow(ctx, selectComments+` AND comments.id = @id`,
		pgx.NamedArgs{"article": articleID, "id": id, "viewer": viewerID})
	comment, err := scanComment(row)
	if errors.Is(err, pgx.ErrNoRows) {
		return Comment{}, ErrCommentNotFound
	}
	if err != nil {
		return Comment{}, fmt.Errorf("find comment: %w", err)
	}
	return comment, nil
}

func (q *Queries) Comments(ctx context.Context, articleID int64, viewerID string) ([]Comment, error) {
	comments, err := postgres.QueryAll(ctx, q.db, scanComment, selectComments+` ORDER BY comments.id`,
		pgx.NamedArgs{"article": articleID, "viewer": viewerID})
	if err != nil {
		return nil, fmt.Errorf("list comments: %w", err)
	}
	return comments, nil
}

func (q *Queries) CreateComment(ctx context.Context, articleID int64, authorID, body string) (Comment, error) {
	var id int64
	err := q.db.QueryRow(ctx, `
		INSERT INTO comments (article_id, author_id, body) VALUES ($1, $2, $3) RETURNING id`,
		articleID, authorID, body).Scan(&id)
	if err != nil {
		return Comment{}, fmt.Errorf("insert comment: %w", err)
	}
	return q.Comment(ctx, articleID, id, authorID)
}

func (q *Queries) DeleteComment(ctx context.Context, id int64) error {
	if _, err := q.db.Exec(ctx, `DELETE FROM comments WHERE id = $1`, id); err != nil {
		return fmt.Errorf("delete comment: %w", err)
	}
	return nil
}
