package store

import (
	"context"
	"fmt"
)

// DeleteUser deletes a user and everything of theirs except tips. It must run in a transaction.
// It returns the authors whose articles have changed, for example by losing a favorite.
func (q *Queries) DeleteUser(ctx context.Context, id string) (authorIDs []string, err error) {
	// This lock blocks foreign key checks, so no new row can refer to the user.
	if _, err := q.db.Exec(ctx, `SELECT 1 FROM users WHERE id = $1 FOR UPDATE`, id); err != nil {
		return nil, fmt.Errorf("lock user: %w", err)
	}
	// Articles and follows are locked in a fixed order, so two users who leave at once can't deadlock.
	err = q.db.QueryRow(ctx, `
		SELECT array_agg(DISTINCT author_id) FROM (
			SELECT author_id FROM articles WHERE id IN (
				SELECT id FROM articles WHERE author_id = $1
				UNION SELECT article_id FROM comments WHERE author_id = $1
				UNION SELECT article_id FROM favorites WHERE user_id = $1)
			ORDER BY id FOR UPDATE) AS locked`,
		id).Scan(&authorIDs)
	if err != nil {
		return nil, fmt.Errorf("lock articles: %w", err)
	}
	for _, query := range []string{
		`SELECT 1 FROM follows WHERE $1 IN (follower_id, followed_id) ORDER BY follower_id, followed_id FOR UPDATE`,
		`DELETE FROM follows WHERE $1 IN (follower_id, followed_id)`,
		`DELETE FROM comments WHERE author_id = $1`,
		`DELETE FROM favorites WHERE user_id = $1`,
		`DELETE FROM articles WHERE author_id = $1`,
		`DELETE FROM users WHERE id = $1`,
	} {
		if _, err := q.db.Exec(ctx, query, id); err != nil {
			return nil, fmt.Errorf("delete user: %w", err)
		}
	}
	return authorIDs, nil
}
