package main

import (
	"net/http"
	"strings"
)

// authenticate replaces the request's key with its user's ID, or responds with 401.
func authenticate(w http.ResponseWriter, r *request, apiKeys map[string]string) bool {
	scheme, key, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	user, ok := apiKeys[strings.TrimSpace(key)]
	if !ok || !strings.EqualFold(scheme, "Bearer") {
		w.Header().Set("WWW-Authenticate", "Bearer")
		w.WriteHeader(http.StatusUnauthorized)
		return false
	}
	r.user = user
	r.Header.Del("Authorization")
	r.Header.Set("X-User-Id", user)
	return true
}
