package api

import (
	"crypto/rand"
	"errors"
	"math"
	"net/http"
	"strconv"
	"time"

	"conduit/internal/httpx"
	"conduit/internal/store"
)

type userRequest struct {
	Username httpx.Field[string] `json:"username"`
	Email    httpx.Field[string] `json:"email"`
	Password httpx.Field[string] `json:"password"`
	Bio      httpx.Field[string] `json:"bio"`
	Image    httpx.Field[string] `json:"image"`
}

// userResponse is separate from User, so the password can't leak by accident.
type userResponse struct {
	Username string  `json:"username"`
	Email    string  `json:"email"`
	Bio      *string `json:"bio"`
	Image    *string `json:"image"`
	Token    string  `json:"token"`
}

func (app *App) register(w http.ResponseWriter, r *http.Request) error {
	var input userRequest
	if err := httpx.ReadJSON(r, "user", &input); err != nil {
		return err
	}
	v := Validator{}
	username := v.Username("username", input.Username)
	email := v.Email("email", input.Email)
	password := v.NewPassword("password", input.Password)
	if err := v.Err(); err != nil {
		return err
	}
	hash, err := app.passwords.Hash(r.Context(), password)
	if err != nil {
		return err
	}
	// Unlike a counter in memory, a random ID doesn't repeat after a restart.
	user := store.User{ID: rand.Text(), Username: username, Email: email, PasswordHash: hash}
	if err := app.store.CreateUser(r.Context(), user); err != nil {
		return err
	}
	return writeUser(w, http.StatusCreated, user, app.issueToken(user))
}

func (app *App) login(w http.ResponseWriter, r *http.Request) error {
	var input userRequest
	if err := httpx.ReadJSON(r, "user", &input); err != nil {
		return err
	}
	v := Validator{}
	email := v.Email("email", input.Email)
	password := v.Text("password", input.Password)
	if err := v.Err(); err != nil {
		return err
	}
	wait, err := app.logins.Check(r.Context(), email)
	if err != nil {
		return err
	}
	if wait > 0 {
		return tooManyLogins(w, wait)
	}
	user, err := app.store.UserByEmail(r.Context(), email)
	if err != nil && !errors.Is(err, store.ErrUserNotFound) {
		return err
	}
	valid, err := app.passwords.Verify(r.Context(), password, user.PasswordHash)
	if err != nil {
		return err
	}
	wait, err = app.logins.Record(r.Context(), email, valid)
	if err != nil {
		return err
	}
	if wait > 0 {
		return tooManyLogins(w, wait)
	}
	if !valid {
		return httpx.NewError(http.StatusUnauthorized, "credentials", "are invalid")
	}
	return writeUser(w, http.StatusOK, user, app.issueToken(user))
}

func tooManyLogins(w http.ResponseWriter, wait time.Duration) error {
	w.Header().Set("Retry-After", strconv.Itoa(int(math.Ceil(wait.Seconds()))))
	return httpx.NewError(http.StatusTooManyRequests, "credentials", "too many failed logins")
}

func (app *App) currentUser(w http.ResponseWriter, r *http.Request, user store.User) error {
	return writeUser(w, http.StatusOK, user, requestToken(r))
}

func (app *App) updateUser(w http.ResponseWriter, r *http.Request, user store.User) error {
	var input userRequest
	if err := httpx.ReadJSON(r, "user", &input); err != nil {
		return err
	}
	v := Validator{}
	changes := store.UserChanges{
		Username: ifPresent("username", input.Username, v.Username),
		Email:    ifPresent("email", input.Email, v.Email),
		Bio:      ifPresent("bio", input.Bio, v.NullableText),
		Image:    ifPresent("image", input.Image, v.NullableText),
	}
	password := ifPresent("password", input.Password, v.NewPassword)
	if err := v.Err(); err != nil {
		return err
	}
	if password != nil {
		hash, err := app.passwords.Hash(r.Context(), *password)
		if err != nil {
			return err
		}
		changes.PasswordHash = &hash
	}
	updated, err := app.store.UpdateUser(r.Context(), user.ID, changes)
	// Articles include their author's profile. A commit that returned an error may have succeeded.
	app.cache.Invalidate(r.Context(), user.ID)
	if err != nil {
		return err
	}
	return writeUser(w, http.StatusOK, updated, requestToken(r))
}

func (app *App) deleteUser(w http.ResponseWriter, r *http.Request, user store.User) error {
	ctx := r.Context()
	var changedAuthorIDs []string
	err := app.store.Transact(ctx, func(tx *store.Queries) (err error) {
		changedAuthorIDs, err = tx.DeleteUser(ctx, user.ID)
		return err
	})
	// A commit that returned an error may still have succeeded.
	app.cache.Invalidate(ctx, changedAuthorIDs...)
	if err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

func writeUser(w http.ResponseWriter, status int, user store.User, token string) error {
	return httpx.WriteJSON(w, status, httpx.Envelope{"user": userResponse{
		Username: user.Username,
		Email:    user.Email,
		Bio:      nullIfEmpty(user.Bio),
		Image:    nullIfEmpty(user.Image),
		Token:    token,
	}})
}

func nullIfEmpty(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}
