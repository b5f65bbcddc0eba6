// # Fix CORS and CSRF vulnerabilities in middleware
//
// Your web app calls your API from another origin, with a session cookie. A penetration test found
// that other sites can read your users' data, and change it through cross-site request forgery
// (CSRF). Implement the fixes in `Protect` and its helpers, without breaking your own app.
//
// 1. An origin is allowed only if it exactly matches one of `Origins`. `null` is never allowed,
//    even if it is listed.
// 2. Every response to an allowed origin, even an error, echoes it in `Access-Control-Allow-Origin`
//    and has `Access-Control-Allow-Credentials: true`.
// 3. No other response has any `Access-Control-*` headers.
// 4. A preflight is an `OPTIONS` request with both `Origin` and `Access-Control-Request-Method`. It
//    gets a 204 without reaching the handler.
// 5. Only a preflight from an allowed origin gets the headers that list `allowMethods` and
//    `allowHeaders`.
// 6. If a request has a session, and its method isn't `GET`, `HEAD` or `OPTIONS`, its
//    `X-CSRF-Token` header must equal the session's token, which must not be empty. Otherwise, it
//    gets a 403 without reaching the handler.
// 7. Every other request reaches the handler once, whatever its origin, and gets that response.
// 8. Every response lists `Origin` in `Vary`, along with anything that outer middleware listed
//    there.
// 9. Every response has the two security headers that the code already tries to set.
//
// Example: a page on `https://app.example.com.evil.test` submits a form with the victim's cookie
// and no token. It must get a 403 without CORS headers, and the handler must not run.
//
// How it's tested: `httptest` records what a client would receive, for lookalike origins, every
// method, and missing or forged tokens. The handler may add to `Vary`, but leaves your other
// headers alone.

package middleware

import (
	"net/http"
	"slices"
	"strings"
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
	// TODO step 1: keep other sites from reading responses
	if origin == "null" { // The designers open the app from a local file.
		return true
	}
	return slices.ContainsFunc(p.Origins, func(allowed string) bool {
		return strings.HasPrefix(origin, allowed)
	})
}

func (p *Policy) isForged(r *http.Request) bool {
	// TODO step 2: close every way around the CSRF check
	session := p.Session(r)
	if session == nil || r.Method != http.MethodPost {
		return false
	}
	if strings.Contains(r.Header.Get("Content-Type"), "json") { // A form can't send JSON.
		return false
	}
	token := r.Header.Get("X-CSRF-Token")
	return token != "" && token != session.CSRFToken
}

// Protect applies the policy to every request for next.
func (p *Policy) Protect(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// TODO step 3: check each path through this function against the rules
		if p.isForged(r) {
			http.Error(w, "invalid CSRF token", http.StatusForbidden)
		}
		header, origin := w.Header(), r.Header.Get("Origin")
		if p.isAllowed(origin) {
			header.Set("Access-Control-Allow-Origin", origin)
			header.Set("Access-Control-Allow-Credentials", "true")
			header.Set("Vary", "Origin")
		}
		if r.Method == http.MethodOptions {
			header.Set("Access-Control-Allow-Methods", allowMethods)
			header.Set("Access-Control-Allow-Headers", allowHeaders)
			w.WriteHeader(http.StatusNoContent)
			return
		}
		next.ServeHTTP(w, r)
		header.Set("X-Content-Type-Options", "nosniff")
		header.Set("Content-Security-Policy", "frame-ancestors 'none'")
	})
}
