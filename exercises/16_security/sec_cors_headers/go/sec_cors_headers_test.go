package middleware_test

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	. "exercises/16_security/sec_cors_headers/go"
	"kit/check"
)

const app, admin, token = "https://app.example.com", "https://admin.example.com:8443", "s3cret"

var (
	methods = []string{"POST", "PUT", "PATCH", "DELETE", "PURGE", "TRACE", "get", "GET", "HEAD", "OPTIONS"}
	origins = []string{app, admin, app + ".evil.test", "null", "", "http://app.example.com", app + ":8443",
		app + "/", "https://app.example.co", "https://x.app.example.com", "https://APP.example.com",
		"https://admin.example.com", "https://appxexample.com", "*"}
	tokens   = []string{token, "wrong", "", "s3cre", token + "x", "S3CRET"}
	sessions = []*Session{{CSRFToken: token}, {}, nil}
)

func TestOnlyListedOriginsMayRead(t *testing.T) {
	for _, origin := range origins {
		newServer(t)(exchange{method: "GET", origin: origin, status: 200}).checkCORS(t)
	}
}

func TestUnsafeMethodsNeedTheSessionsToken(t *testing.T) {
	send := newServer(t)
	for _, method := range methods[:len(methods)-1] {
		for _, session := range sessions {
			for _, token := range tokens {
				for _, contentType := range []string{"", "text/plain; json", "application/json"} {
					send(exchange{method: method, session: session, token: token, contentType: contentType}).checkStatus(t)
				}
			}
		}
	}
}

func TestAForgedRequestDoesNotReachTheHandler(t *testing.T) {
	for _, origin := range origins {
		e := newServer(t)(exchange{method: "POST", origin: origin, session: sessions[0]})
		e.checkHandler(t)
		e.checkCORS(t)
	}
}

func TestAPreflightNeedsBothHeaders(t *testing.T) {
	for _, origin := range origins {
		for _, asksFor := range []string{"PUT", ""} {
			e := newServer(t)(exchange{method: "OPTIONS", origin: origin, asksFor: asksFor})
			e.checkHandler(t)
			e.checkCORS(t)
		}
	}
}

func TestEveryResponseHasVaryAndTheSecurityHeaders(t *testing.T) {
	for _, e := range []exchange{{method: "GET", origin: app, status: 200}, {method: "GET", status: 500},
		{method: "PUT", session: sessions[0]}, {method: "OPTIONS", origin: "null", asksFor: "PUT"}} {
		newServer(t)(e).checkCommonHeaders(t)
	}
}

func TestRandomRequests(t *testing.T) {
	send := newServer(t)
	for rng := range check.Cases(3000, 1) {
		e := send(exchange{
			method: check.Pick(rng, methods...), origin: check.Pick(rng, app, check.Pick(rng, origins...)),
			asksFor: check.Pick(rng, "", "PUT", "PURGE"), token: check.Pick(rng, tokens...),
			contentType: check.Pick(rng, "", "application/json", "application/x-www-form-urlencoded"),
			session:     check.Pick(rng, sessions...), status: check.Pick(rng, 0, 201, 404, 500),
		})
		e.checkHandler(t)
		e.checkCORS(t)
		e.checkCommonHeaders(t)
	}
}

// An exchange is a request and, once it has been sent, its outcome. Empty headers are left out.
type exchange struct {
	method, origin, asksFor, token, contentType string
	session                                     *Session
	status                                      int // The handler's status, or 0 if it writes nothing.

	what, body string
	response   *http.Response
	calls      int
}

func (e *exchange) isPreflight() bool {
	return e.method == "OPTIONS" && e.origin != "" && e.asksFor != ""
}

// newServer returns a function that sends requests through the same middleware.
func newServer(t *testing.T) func(exchange) *exchange {
	var e *exchange
	policy := &Policy{Origins: []string{app, "null", admin}}
	policy.Session = func(*http.Request) *Session { return e.session }
	handler := policy.Protect(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Add("Vary", "Cookie")
		if e.calls++; e.status != 0 {
			w.WriteHeader(e.status)
			io.Copy(w, r.Body)
		}
	}))
	return func(request exchange) *exchange {
		e = &request
		r := httptest.NewRequest(e.method, "/?csrf_token="+token, strings.NewReader("a=1"))
		w := httptest.NewRecorder()
		e.what = e.method + " without a session"
		if e.session != nil {
			r.Header.Set("Cookie", "session=1")
			e.what = fmt.Sprintf("%s in a session whose token is %q", e.method, e.session.CSRFToken)
		}
		for _, header := range [][2]string{{"Origin", e.origin}, {"Access-Control-Request-Method", e.asksFor},
			{"X-CSRF-Token", e.token}, {"Content-Type", e.contentType}} {
			if header[1] != "" {
				r.Header.Set(header[0], header[1])
				e.what += "\n  " + header[0] + ": " + header[1]
			}
		}
		if e.asksFor != "" {
			r.Header.Set("Access-Control-Request-Headers", "x-other")
		}
		defer check.ReportPanic(t, e.what)
		w.Header().Add("Vary", "X-Original-Host")
		w.Header().Add("Vary", "Accept-Encoding, Accept-Language")
		w.Header().Add("Vary", "User-Agent")
		handler.ServeHTTP(w, r)
		e.response, e.body = w.Result(), w.Body.String()
		return e
	}
}

func (e *exchange) checkCORS(t *testing.T) {
	actual, expected := map[string]string{}, map[string]string{}
	if e.origin == app || e.origin == admin {
		expected["Allow-Origin"], expected["Allow-Credentials"] = e.origin, "true"
		if e.isPreflight() {
			expected["Allow-Methods"] = "GET, POST, PUT, PATCH, DELETE"
			expected["Allow-Headers"] = "Content-Type, X-CSRF-Token"
		}
	}
	for name, values := range e.response.Header {
		name, isCORS := strings.CutPrefix(name, "Access-Control-")
		if isCORS && (len(expected) == 0 || strings.HasPrefix(name, "Allow-")) {
			actual[name] = strings.Join(values, ", ")
		}
	}
	what := fmt.Sprintf("the Access-Control-* headers of the %d response to %s\nlisted:   %s, null, %s",
		e.response.StatusCode, e.what, app, admin)
	check.Equal(t, what, actual, expected)
}

// checkStatus returns how often the handler should have run.
func (e *exchange) checkStatus(t *testing.T) (calls int) {
	status, isSafe := 403, slices.Contains([]string{"GET", "HEAD", "OPTIONS"}, e.method)
	rule := "rule 6: it lacks a valid token"
	if e.isPreflight() {
		status, rule = 204, "rule 4: it is a preflight"
	} else if isSafe || e.session == nil || e.token != "" && e.token == e.session.CSRFToken {
		status, calls, rule = cmp.Or(e.status, 200), 1, "rule 7: the handler responds"
	}
	if actual := e.response.StatusCode; actual != status {
		check.Fail(t, "the status for "+e.what, fmt.Sprintf("%d (%s)", status, rule), fmt.Sprint(actual))
	}
	return calls
}

func (e *exchange) checkHandler(t *testing.T) {
	check.Equal(t, "how often the handler ran for "+e.what, e.calls, e.checkStatus(t))
	if e.calls == 1 && e.status != 0 {
		check.Equal(t, "the handler's response body for "+e.what, e.body, "a=1")
	}
}

func (e *exchange) checkCommonHeaders(t *testing.T) {
	header := e.response.Header
	what := fmt.Sprintf(" in the %d response to %s", e.response.StatusCode, e.what)
	check.Equal(t, "X-Content-Type-Options"+what, header.Get("X-Content-Type-Options"), "nosniff")
	check.Equal(t, "Content-Security-Policy"+what, header.Get("Content-Security-Policy"),
		"frame-ancestors 'none'")
	vary := strings.Join(header.Values("Vary"), ", ")
	listed := strings.Split(strings.ReplaceAll(strings.ToLower(vary), " ", ""), ",")
	require := func(name, source string) {
		if !slices.Contains(listed, strings.ToLower(name)) {
			check.Fail(t, "Vary"+what, "a list that includes "+name+source, check.Show(vary))
		}
	}
	require("Origin", "")
	require("X-Original-Host", ", which outer middleware had added")
	for _, name := range []string{"Accept-Encoding", "Accept-Language", "User-Agent"} {
		require(name, ", which outer middleware had added in another Vary line")
	}
	if e.calls > 0 {
		require("Cookie", ", which the handler added")
	}
}
