package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
)

type Comment struct {
	ID        int64   `json:"id"`
	Body      string  `json:"body"`
	CreatedAt string  `json:"createdAt"`
	UpdatedAt string  `json:"updatedAt"`
	Author    Profile `json:"author"`
}

// selectComments always filters by article, so a comment can't be reached through another one.
const selectComments = `
	SELECT comments.id, body, created_at, updated_at, ` + profileColumns + `
	FROM comments JOIN users ON users.id = author_id
	WHERE article_id = :article`

func scanComment(row scanner) (Comment, error) {
	var c Comment
	fields := []any{&c.ID, &c.Body, &c.CreatedAt, &c.UpdatedAt}
	err := row.Scan(append(fields, c.Author.fields()...)...)
	return c, err
}

func (q *Queries) Comment(ctx context.Context, articleID, id int64, viewerID string) (Comment, error) {
	row := q.db.QueryRowContext(ctx, selectComments+` AND comments.id = :id`,
		sql.Named("article", articleID), sql.Named("id", id), sql.Named("viewer", viewerID))
	comment, err := scanComment(row)
	if errors.Is(err, sql.ErrNoRows) {
		return Comment{}, errCommentNotFound
	}
	if err != nil {
		return Comment{}, fmt.Errorf("find comment: %w", err)
	}
	return comment, nil
}

func (q *Queries) Comments(ctx context.Context, articleID int64, viewerID string) ([]Comment, error) {
	comments, err := queryAll(ctx, q.db, scanComment, selectComments+` ORDER BY comments.id`,
		sql.Named("article", articleID), sql.Named("viewer", viewerID))
	if err != nil {
		return nil, fmt.Errorf("list comments: %w", err)
	}
	return comments, nil
}

func (q *Queries) CreateComment(ctx context.Context, articleID int64, authorID, body string) (Comment, error) {
	now := timestamp()
	var id int64
	err := q.db.QueryRowContext(ctx, `
		INSERT INTO comments (article_id, author_id, body, created_at, updated_at)
		VALUES (?, ?, ?, ?, ?) RETURNING id`,
		articleID, authorID, body, now, now).Scan(&id)
	if err != nil {
		return Comment{}, fmt.Errorf("insert comment: %w", err)
	}
	return q.Comment(ctx, articleID, id, authorID)
}

func (q *Queries) DeleteComment(ctx context.Context, id int64) error {
	if _, err := q.db.ExecContext(ctx, `DELETE FROM comments WHERE id = ?`, id); err != nil {
		return fmt.Errorf("delete comment: %w", err)
	}
	return nil
}
