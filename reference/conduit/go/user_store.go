package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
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
	return s.Transact(ctx, func(tx *Queries) error {
		if err := tx.checkConflicts(ctx, user); err != nil {
			return err
		}
		_, err := tx.db.ExecContext(ctx,
			`INSERT INTO users (id, username, email, password_hash) VALUES (?, ?, ?, ?)`,
			user.ID, user.Username, user.Email, user.PasswordHash)
		if err != nil {
			return fmt.Errorf("insert user: %w", err)
		}
		return nil
	})
}

// UpdateUser reads the user inside its transaction, so that it can't undo a concurrent update.
func (s *Store) UpdateUser(ctx context.Context, id string, changes UserChanges) (User, error) {
	var user User
	err := s.Transact(ctx, func(tx *Queries) (err error) {
		if user, err = tx.UserByID(ctx, id); err != nil {
			return err
		}
		changes.applyTo(&user)
		if err := tx.checkConflicts(ctx, user); err != nil {
			return err
		}
		_, err = tx.db.ExecContext(ctx,
			`UPDATE users SET username = ?, email = ?, password_hash = ?, bio = ?, image = ? WHERE id = ?`,
			user.Username, user.Email, user.PasswordHash, user.Bio, user.Image, id)
		if err != nil {
			return fmt.Errorf("update user: %w", err)
		}
		return nil
	})
	return user, err
}

const selectUsers = `SELECT id, username, email, password_hash, bio, image FROM users`

func (q *Queries) UserByID(ctx context.Context, id string) (User, error) {
	return scanUser(q.db.QueryRowContext(ctx, selectUsers+` WHERE id = ?`, id))
}

func (q *Queries) UserByEmail(ctx context.Context, email string) (User, error) {
	return scanUser(q.db.QueryRowContext(ctx, selectUsers+` WHERE email = ?`, email))
}

func scanUser(row *sql.Row) (User, error) {
	var user User
	err := row.Scan(&user.ID, &user.Username, &user.Email, &user.PasswordHash, &user.Bio, &user.Image)
	if errors.Is(err, sql.ErrNoRows) {
		return User{}, errUserNotFound
	}
	if err != nil {
		return User{}, fmt.Errorf("find user: %w", err)
	}
	return user, nil
}

// checkConflicts reports every field that is taken. A UNIQUE violation would only name one.
func (q *Queries) checkConflicts(ctx context.Context, user User) error {
	var usernameTaken, emailTaken bool
	err := q.db.QueryRowContext(ctx, `
		SELECT EXISTS (SELECT 1 FROM users WHERE username = ? AND id <> ?),
		       EXISTS (SELECT 1 FROM users WHERE email = ? AND id <> ?)`,
		user.Username, user.ID, user.Email, user.ID).Scan(&usernameTaken, &emailTaken)
	if err != nil {
		return fmt.Errorf("check for conflicts: %w", err)
	}
	conflicts := map[string][]string{}
	if usernameTaken {
		conflicts["username"] = []string{"has already been taken"}
	}
	if emailTaken {
		conflicts["email"] = []string{"has already been taken"}
	}
	if len(conflicts) > 0 {
		return &APIError{Status: http.StatusConflict, Errors: conflicts}
	}
	return nil
}
