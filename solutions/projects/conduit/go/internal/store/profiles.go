package store

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"conduit/internal/postgres"
)

// Profile is the public part of a user.
type Profile struct {
	ID        string  `json:"-"`
	Username  string  `json:"username"`
	Bio       *string `json:"bio"`
	Image     *string `json:"image"`
	Following bool    `json:"following"`
}

// profileColumns selects a Profile from the users table. @viewer is the ID of the user who asks.
const profileColumns = `users.id, users.username, NULLIF(users.bio, ''), NULLIF(users.image, ''),
	EXISTS (SELECT 1 FROM follows WHERE follower_id = @viewer AND followed_id = users.id)`

// fields returns the destinations for scanning profileColumns.
func (p *Profile) fields() []any {
	return []any{&p.ID, &p.Username, &p.Bio, &p.Image, &p.Following}
}

func (q *Queries) Profile(ctx context.Context, username, viewerID string) (Profile, error) {
	var profile Profile
	err := q.db.QueryRow(ctx,
		`SELECT `+profileColumns+` FROM users WHERE lower(username) = lower(@username COLLATE "C")`,
		pgx.NamedArgs{"username": postgres.SearchText(username), "viewer": viewerID},
	).Scan(profile.fields()...)
	if errors.Is(err, pgx.ErrNoRows) {
		return Profile{}, ErrProfileNotFound
	}
	if err != nil {
		return Profile{}, fmt.Errorf("find profile: %w", err)
	}
	return profile, nil
}

func (q *Queries) SetFollowing(ctx context.Context, followerID, followedID string, following bool) error {
	query := `DELETE FROM follows WHERE follower_id = $1 AND followed_id = $2`
	if following {
		query = `INSERT INTO follows (follower_id, followed_id) VALUES ($1, $2) ON CONFLICT DO NOTHING`
	}
	_, err := q.db.Exec(ctx, query, followerID, followedID)
	if postgres.HasCode(err, postgres.ForeignKeyViolation) {
		// The user has been deleted since their profile was read.
		return ErrProfileNotFound
	}
	if err != nil {
		return fmt.Errorf("set following: %w", err)
	}
	return nil
}
