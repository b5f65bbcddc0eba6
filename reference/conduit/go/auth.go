package main

import (
	"net/http"
	"strings"
	"time"
)

// issueToken ties a token to the user's ID, because everything else can change.
func (app *App) issueToken(user User) string {
	expiresAt := time.Now().Unix() + int64(app.config.TokenTTLSeconds)
	return createToken(user.ID, expiresAt, app.config.TokenSecret)
}

// authenticate returns the user who sent the request, and the token they used.
func (app *App) authenticate(r *http.Request) (User, string, error) {
	token, ok := strings.CutPrefix(r.Header.Get("Authorization"), "Token ")
	if !ok {
		return User{}, "", newAPIError(http.StatusUnauthorized, "token", "is missing")
	}
	userID, valid := verifyToken(token, app.config.TokenSecret)
	user, found := app.users.Find(userID)
	if !valid || !found {
		return User{}, "", newAPIError(http.StatusUnauthorized, "token", "is invalid")
	}
	return user, token, nil
}
