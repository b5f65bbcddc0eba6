// Package httpx has helpers for JSON requests, responses and errors.
package httpx

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"runtime/debug"
	"strconv"

	"conduit/internal/postgres"
)

// statusClientClosedRequest is nginx's convention for logging a request that the client abandoned.
const statusClientClosedRequest = 499

// An Envelope is the outer object of a response body.
type Envelope map[string]any

// A Handler returns its error, so that all error responses are written in one place.
type Handler func(http.ResponseWriter, *http.Request) error

func (h Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	err := h.call(w, r)
	if err == nil {
		return
	}
	var apiError *Error
	switch {
	case errors.As(err, &apiError):
	// This error is meant for the client. The details of any other error are private.
	case r.Context().Err() != nil && errors.Is(err, context.Canceled):
		apiError = NewError(statusClientClosedRequest, "request", "was canceled")
	case errors.Is(err, postgres.ErrUnavailable):
		slog.WarnContext(r.Context(), "request failed", "error", err)
		w.Header().Set("Retry-After", "1")
		apiError = NewError(http.StatusServiceUnavailable, "database", "is unavailable")
	default:
		slog.ErrorContext(r.Context(), "request failed", "error", err)
		apiError = NewError(http.StatusInternalServerError, "server", "internal error")
	}
	// Encoding an Error can't fail.
	_ = WriteJSON(w, apiError.Status, apiError)
}

// call turns a panic into an error. Otherwise, net/http would close the connection without a
// response, and the middleware around the handler would never finish.
func (h Handler) call(w http.ResponseWriter, r *http.Request) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("panic: %v\n%s", cause, debug.Stack())
		}
	}()
	return h(w, r)
}

// WriteJSON sends a response. If it returns an error, it has sent nothing.
func WriteJSON(w http.ResponseWriter, status int, body any) error {
	data, err := json.Marshal(body)
	if err != nil {
		return fmt.Errorf("encode the response: %w", err)
	}
	w.Header().Set("Content-Type", "application/json")
	// With the length, the client has a complete response while the server is still reading.
	w.Header().Set("Content-Length", strconv.Itoa(len(data)))
	w.WriteHeader(status)
	// If the write fails, the connection is broken, so there is no way to tell the client.
	_, _ = w.Write(data)
	return nil
}
