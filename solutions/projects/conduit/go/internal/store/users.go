package store

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"conduit/internal/postgres"
)

type User struct {
	ID           string
	Username     string
	Email        string
	PasswordHash string
	Bio          string
	Image        string
}

// UserChanges is a partial update, in which nil leaves a field unchanged.
type UserChanges struct {
	Username, Email, PasswordHash, Bio, Image *string
}

func (c UserChanges) applyTo(user *User) {
	setIfPresent(&user.Username, c.Username)
	setIfPresent(&user.Email, c.Email)
	setIfPresent(&user.PasswordHash, c.PasswordHash)
	setIfPresent(&user.Bio, c.Bio)
	setIfPresent(&user.Image, c.Image)
}

func setIfPresent(field, value *string) {
	if value != nil {
		*field = *value
	}
}

func (s *Store) CreateUser(ctx context.Context, user User) error {
	return s.retryConflicts(ctx, user.ID, func(tx *Queries) error {
		if err := tx.checkConflicts(ctx, user); err != nil {
			return err
		}
		_, err := tx.db.Exec(ctx,
			`INSERT INTO users (id, username, email, password_hash) VALUES ($1, $2, $3, $4)`,
			user.ID, user.Username, user.Email, user.PasswordHash)
		if err != nil {
			return fmt.Errorf("insert user: %w", err)
		}
		return nil
	})
}

// UpdateUser locks the user, so that it can't undo a concurrent update.
func (s *Store) UpdateUser(ctx context.Context, id string, changes UserChanges) (User, error) {
	var user User
	err := s.retryConflicts(ctx, id, func(tx *Queries) (err error) {
		if user, err = tx.lockUser(ctx, id); err != nil {
			return err
		}
		changes.applyTo(&user)
		if err := tx.checkConflicts(ctx, user); err != nil {
			return err
		}
		_, err = tx.db.Exec(ctx,
			`UPDATE users SET username = $1, email = $2, password_hash = $3, bio = $4, image = $5 WHERE id = $6`,
			user.Username, user.Email, user.PasswordHash, user.Bio, user.Image, id)
		if err != nil {
			return fmt.Errorf("update user: %w", err)
		}
		return nil
	})
	return user, err
}

// retryConflicts runs a transaction that calls checkConflicts. Two requests can both pass that check,
// and then a unique index stops the second one. Its next attempt sees which fields are taken.
func (s *Store) retryConflicts(ctx context.Context, userID string, fn func(tx *Queries) error) error {
	const maxAttempts = 3
	for attempt := 1; ; attempt++ {
		err := s.TransactAs(ctx, userID, fn)
		if attempt == maxAttempts || !postgres.HasCode(err, postgres.UniqueViolation) {
			return err
		}
	}
}

const selectUsers = `SELECT id, username, email, password_hash, bio, image FROM users`

func (q *Queries) UserByID(ctx context.Context, id string) (User, error) {
	return scanUser(q.db.QueryRow(ctx, selectUsers+` WHERE id = $1`, id))
}

func (q *Queries) UserByEmail(ctx context.Context, email string) (User, error) {
	return scanUser(q.db.QueryRow(ctx, selectUsers+` WHERE lower(email) = lower($1 COLLATE "C")`, email))
}

// lockUser avoids FOR UPDATE, which would also block the foreign key checks of other requests.
func (q *Queries) lockUser(ctx context.Context, id string) (User, error) {
	return scanUser(q.db.QueryRow(ctx, selectUsers+` WHERE id = $1 FOR NO KEY UPDATE`, id))
}

func scanUser(row pgx.Row) (User, error) {
	var user User
	err := row.Scan(&user.ID, &user.Username, &user.Email, &user.PasswordHash, &user.Bio, &user.Image)
	if errors.Is(err, pgx.ErrNoRows) {
		return User{}, ErrUserNotFound
	}
	if err != nil {
		return User{}, fmt.Errorf("find user: %w", err)
	}
	return user, nil
}

// checkConflicts reports every field that is taken. A UNIQUE violation would only name one.
func (q *Queries) checkConflicts(ctx context.Context, user User) error {
	var usernameTaken, emailTaken bool
	err := q.db.QueryRow(ctx, `
		SELECT EXISTS (SELECT 1 FROM users WHERE lower(username) = lower($1 COLLATE "C") AND id <> $2),
		       EXISTS (SELECT 1 FROM users WHERE lower(email) = lower($3 COLLATE "C") AND id <> $4)`,
		user.Username, user.ID, user.Email, user.ID).Scan(&usernameTaken, &emailTaken)
	if err != nil {
		return fmt.Errorf("check for conflicts: %w", err)
	}
	var conflicts []string
	if usernameTaken {
		conflicts = append(conflicts, "username")
	}
	if emailTaken {
		conflicts = append(conflicts, "email")
	}
	if len(conflicts) > 0 {
		return &ConflictError{Fields: conflicts}
	}
	return nil
}
