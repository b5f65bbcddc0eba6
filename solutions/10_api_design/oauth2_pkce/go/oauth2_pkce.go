package oauth

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"
)

const codeLifetime = 60 * time.Second

// The message of each error is the code that the client receives.
var (
	errInvalidRequest          = errors.New("invalid_request")
	errInvalidGrant            = errors.New("invalid_grant")
	errUnsupportedGrantType    = errors.New("unsupported_grant_type")
	errUnsupportedResponseType = errors.New("unsupported_response_type")
)

// A grant is what an authorization code stands for.
type grant struct {
	clientID, redirectURI, challenge string
	issuedAt                         time.Time
	used, revoked                    bool // Guarded by Server.mu.
}

// A Config holds a server's dependencies.
type Config struct {
	// Clients maps each client ID to its redirect URIs, which may have a query string.
	Clients map[string][]string
	Now     func() time.Time
	// NewSecret returns an unguessable string, like Text in crypto/rand.
	NewSecret func() string
}

// A Server issues authorization codes and access tokens.
type Server struct {
	config Config

	mu     sync.Mutex
	grants map[string]*grant // By authorization code.
	tokens map[string]*grant // By access token.
}

// S256 returns the code challenge for a code verifier.
func S256(verifier string) string {
	digest := sha256.Sum256([]byte(verifier))
	return base64.RawURLEncoding.EncodeToString(digest[:])
}

// NewServer returns a server that hasn't issued anything yet.
func NewServer(config Config) *Server {
	return &Server{config: config, grants: make(map[string]*grant), tokens: make(map[string]*grant)}
}

// Authorize handles GET /authorize, whose parameters are in the query string.
func (s *Server) Authorize(w http.ResponseWriter, r *http.Request) {
	params := r.URL.Query()
	clientID := single(params, "client_id")
	uri := single(params, "redirect_uri")

	// Never redirect to an unregistered URI, not even with an error. It could belong to an attacker.
	if !slices.Contains(s.config.Clients[clientID], uri) {
		http.Error(w, "unknown client or redirect URI", http.StatusBadRequest)
		return
	}

	result := url.Values{}
	if code, err := s.issueCode(clientID, uri, params); err != nil {
		result.Set("error", err.Error())
	} else {
		result.Set("code", code)
	}
	if state := single(params, "state"); state != "" {
		result.Set("state", state)
	}

	separator := "?"
	if strings.Contains(uri, "?") {
		separator = "&"
	}
	http.Redirect(w, r, uri+separator+result.Encode(), http.StatusFound)
}

// Token handles POST /token, whose parameters are in the form body. It ignores the query string.
func (s *Server) Token(w http.ResponseWriter, r *http.Request) {
	granted, err := s.redeem(r)
	if err != nil {
		writeJSON(w, http.StatusBadRequest, map[string]string{"error": err.Error()})
		return
	}

	// The token points to its grant, so even a revocation that has just happened applies to it.
	token := s.config.NewSecret()
	s.mu.Lock()
	s.tokens[token] = granted
	s.mu.Unlock()

	writeJSON(w, http.StatusOK, map[string]string{"access_token": token, "token_type": "Bearer"})
}

// Accepts reports whether the photo service should accept this access token.
func (s *Server) Accepts(token string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()

	granted, ok := s.tokens[token]
	return ok && !granted.revoked
}

func (s *Server) issueCode(clientID, uri string, params url.Values) (string, error) {
	responseType := single(params, "response_type")
	challenge := single(params, "code_challenge")
	switch {
	case responseType != "" && responseType != "code":
		return "", errUnsupportedResponseType
	case responseType == "" || challenge == "" || single(params, "code_challenge_method") != "S256":
		return "", errInvalidRequest
	case len(nonEmpty(params, "state")) > 1:
		return "", errInvalidRequest
	}

	code := s.config.NewSecret()
	s.mu.Lock()
	defer s.mu.Unlock()

	s.grants[code] = &grant{clientID: clientID, redirectURI: uri, challenge: challenge, issuedAt: s.config.Now()}
	return code, nil
}

// redeem validates a token request, and returns the grant of its code.
func (s *Server) redeem(r *http.Request) (*grant, error) {
	if err := r.ParseForm(); err != nil {
		return nil, errInvalidRequest
	}

	params := r.PostForm
	grantType := single(params, "grant_type")
	code := single(params, "code")
	clientID := single(params, "client_id")
	uri := single(params, "redirect_uri")
	verifier := single(params, "code_verifier")
	switch {
	case grantType != "" && grantType != "authorization_code":
		return nil, errUnsupportedGrantType
	case grantType == "" || code == "" || clientID == "" || uri == "" || verifier == "":
		return nil, errInvalidRequest
	}

	// Consume the code before checking it, so that a wrong guess gets no second attempt.
	granted, ok := s.consume(code)
	if !ok || s.config.Now().Sub(granted.issuedAt) >= codeLifetime {
		return nil, errInvalidGrant
	}
	if granted.clientID != clientID || granted.redirectURI != uri {
		return nil, errInvalidGrant
	}

	// The PKCE check. Only the verifier's hash went through the browser, so an attacker who intercepted
	// the code doesn't know the verifier.
	if granted.challenge != S256(verifier) {
		return nil, errInvalidGrant
	}
	return granted, nil
}

// consume uses up the code's only attempt. It does so atomically, so only one concurrent request wins.
func (s *Server) consume(code string) (*grant, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()

	granted, ok := s.grants[code]
	if !ok {
		return nil, false
	}
	if granted.used {
		// A replay suggests that the code has leaked, and the first request may have been the attacker's.
		granted.revoked = true
		return nil, false
	}

	granted.used = true
	return granted, true
}

// single returns the parameter's only value, or "" if it is missing or repeated.
func single(params url.Values, name string) string {
	values := nonEmpty(params, name)
	if len(values) != 1 {
		return ""
	}
	return values[0]
}

func nonEmpty(params url.Values, name string) []string {
	return slices.DeleteFunc(slices.Clone(params[name]), func(value string) bool { return value == "" })
}

func writeJSON(w http.ResponseWriter, status int, body map[string]string) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)

	// This can only fail if the client has disconnected.
	_ = json.NewEncoder(w).Encode(body)
}
