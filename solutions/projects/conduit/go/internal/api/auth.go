package api

import (
	"errors"
	"net/http"
	"strings"
	"time"

	"conduit/internal/auth"
	"conduit/internal/httpx"
	"conduit/internal/store"
)

// A userHandler is a handler that also receives the user who sent the request.
type userHandler func(http.ResponseWriter, *http.Request, store.User) error

// requireUser is middleware that rejects a request unless it has a valid token.
func (app *App) requireUser(next userHandler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		token := requestToken(r)
		if token == "" {
			return httpx.NewError(http.StatusUnauthorized, "token", "is missing")
		}
		userID, valid := auth.VerifyToken(token, app.config.TokenSecret)
		if !valid {
			return errInvalidToken
		}
		user, err := app.store.UserByID(r.Context(), userID)
		if errors.Is(err, store.ErrUserNotFound) {
			return errInvalidToken
		}
		if err != nil {
			return err
		}
		return next(w, r, user)
	}
}

// optionalUser also allows anonymous requests. They get the zero User, whose ID matches no row.
func (app *App) optionalUser(next userHandler) handler {
	authenticated := app.requireUser(next)
	return func(w http.ResponseWriter, r *http.Request) error {
		if len(r.Header.Values("Authorization")) == 0 {
			return next(w, r, store.User{})
		}
		return authenticated(w, r)
	}
}

// requestToken returns the token from the Authorization header, or "" if there is none.
func requestToken(r *http.Request) string {
	if token, ok := strings.CutPrefix(r.Header.Get("Authorization"), "Token "); ok {
		return token
	}
	return ""
}

// issueToken ties a token to the user's ID, because everything else can change.
func (app *App) issueToken(user store.User) string {
	expiresAt := time.Now().Add(app.config.TokenTTL).Unix()
	return auth.CreateToken(user.ID, expiresAt, app.config.TokenSecret)
}
