package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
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

// A handler returns its error, so that all error responses are written in one place.
type handler func(http.ResponseWriter, *http.Request) error

func (h handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	err := h(w, r)
	if err == nil {
		return
	}
	var apiError *APIError
	if !errors.As(err, &apiError) {
		log.Printf("The request failed: %v", err)
		apiError = newAPIError(http.StatusInternalServerError, "server", "internal error")
	}
	writeJSON(w, apiError.Status, apiError)
}

func writeJSON(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	if err := json.NewEncoder(w).Encode(body); err != nil {
		log.Printf("Couldn't write the response: %v", err)
	}
}
