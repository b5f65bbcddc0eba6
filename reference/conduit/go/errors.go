package main

import (
	"fmt"
	"net/http"
)

var (
	errInvalidToken    = newAPIError(http.StatusUnauthorized, "token", "is invalid")
	errUserNotFound    = newAPIError(http.StatusNotFound, "user", "not found")
	errArticleNotFound = newAPIError(http.StatusNotFound, "article", "not found")
	errCommentNotFound = newAPIError(http.StatusNotFound, "comment", "not found")
	errProfileNotFound = newAPIError(http.StatusNotFound, "profile", "not found")
)

// APIError is an error that is reported to the client.
type APIError struct {
	Status int                 `json:"-"`
	Errors map[string][]string `json:"errors"`
}

func newAPIError(status int, key, message string) *APIError {
	return &APIError{Status: status, Errors: map[string][]string{key: {message}}}
}

func (e *APIError) Error() string {
	return fmt.Sprintf("status %d: %v", e.Status, e.Errors)
}
