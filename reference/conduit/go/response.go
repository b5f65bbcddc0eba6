package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"strconv"
)

// statusClientClosedRequest is nginx's convention for logging a request that the client abandoned.
const statusClientClosedRequest = 499

// An envelope is the outer object of a response body.
type envelope map[string]any

// A handler returns its error, so that all error responses are written in one place.
type handler func(http.ResponseWriter, *http.Request) error

func (h handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	err := h(w, r)
	if err == nil {
		return
	}
	var apiError *APIError
	switch {
	case errors.As(err, &apiError):
	// This error is meant for the client. The details of any other error are private.
	case r.Context().Err() != nil:
		apiError = newAPIError(statusClientClosedRequest, "request", "was canceled")
	default:
		slog.Error("request failed", "request_id", w.Header().Get("X-Request-Id"), "error", err)
		apiError = newAPIError(http.StatusInternalServerError, "server", "internal error")
	}
	// Encoding an APIError can't fail.
	_ = writeJSON(w, apiError.Status, apiError)
}

// writeJSON sends a response. If it returns an error, it has sent nothing.
func writeJSON(w http.ResponseWriter, status int, body any) error {
	data, err := json.Marshal(body)
	if err != nil {
		return fmt.Errorf("encode the response: %w", err)
	}
	w.Header().Set("Content-Type", "application/json")
	// With the length, the client has a complete response while lingeringClose is still reading.
	w.Header().Set("Content-Length", strconv.Itoa(len(data)))
	w.WriteHeader(status)
	// If the write fails, the connection is broken, so there is no way to tell the client.
	_, _ = w.Write(data)
	return nil
}
