package middleware

import (
	"crypto/subtle"
	"net/http"
	"slices"
)

const (
	allowMethods = "GET, POST, PUT, PATCH, DELETE"
	allowHeaders = "Content-Type, X-CSRF-Token"
)

// A Session belongs to a user who is logged in.
type Session struct {
	CSRFToken string // This is empty until your app has asked for a token.
}

// A Policy says who may use the API from a browser.
type Policy struct {
	Origins []string
	// Session returns the session that a request's cookie identifies, or nil.
	Session func(*http.Request) *Session
}

func (p *Policy) isAllowed(origin string) bool {
	// Any site can get the origin "null", for example with a sandboxed iframe.
	return origin != "null" && slices.Contains(p.Origins, origin)
}

// isForged reports whether a request fails the CSRF check. CORS isn't enough, because a browser submits
// another site's form without a preflight.
func (p *Policy) isForged(r *http.Request) bool {
	switch r.Method {
	case http.MethodGet, http.MethodHead, http.MethodOptions:
		return false
	}

	session := p.Session(r)
	if session == nil {
		return false
	}

	// The browser adds the cookie by itself, but only our own app knows the token. An empty token would
	// match a session that doesn't have one yet.
	token := r.Header.Get("X-CSRF-Token")
	return token == "" || subtle.ConstantTimeCompare([]byte(token), []byte(session.CSRFToken)) != 1
}

// Protect applies the policy to every request for next.
func (p *Policy) Protect(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// The headers are final after the first write, so they come first.
		header := w.Header()

		// Without Vary, a cache could serve one origin's CORS headers to another.
		header.Add("Vary", "Origin")
		header.Set("X-Content-Type-Options", "nosniff")
		header.Set("Content-Security-Policy", "frame-ancestors 'none'")

		origin := r.Header.Get("Origin")
		isPreflight := r.Method == http.MethodOptions && origin != "" &&
			r.Header.Get("Access-Control-Request-Method") != ""
		if p.isAllowed(origin) {
			header.Set("Access-Control-Allow-Origin", origin)
			header.Set("Access-Control-Allow-Credentials", "true")
			if isPreflight {
				header.Set("Access-Control-Allow-Methods", allowMethods)
				header.Set("Access-Control-Allow-Headers", allowHeaders)
			}
		}

		switch {
		case isPreflight:
			w.WriteHeader(http.StatusNoContent)
		case p.isForged(r):
			http.Error(w, "invalid CSRF token", http.StatusForbidden)
		default:
			next.ServeHTTP(w, r)
		}
	})
}
