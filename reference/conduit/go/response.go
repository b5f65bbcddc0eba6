package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"runtime/debug"
	"strconv"
)

// statusClientClosedRequest is nginx's convention for logging a request that the client abandoned.
const statusClientClosedRequest = 499

// An envelope is the outer object of a response body.
type envelope map[string]any

// A handler returns its error, so that all error responses are written in one place.
type handler func(http.ResponseWriter, *http.Request) error

func (h handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	err := h.call(w, r)
	if err == nil {
		return
	}
	var apiError *APIError
	switch {
	case errors.As(err, &apiError):
	// This error is meant for the client. The details of any other error are private.
	case r.Context().Err() != nil && isCancellation(err):
		apiError = newAPIError(statusClientClosedRequest, "request", "was canceled")
	default:
		slog.Error("request failed", "request_id", w.Header().Get("X-Request-Id"), "error", err)
		apiError = newAPIError(http.StatusInternalServerError, "server", "internal error")
	}
	// Encoding an APIError can't fail.
	_ = writeJSON(w, apiError.Status, apiError)
}

// isCancellation tells the effects of a client's disconnect from a failure that has to be logged.
// database/sql rolls a transaction back when its context is canceled.
func isCancellation(err error) bool {
	return errors.Is(err, context.Canceled) || errors.Is(err, sql.ErrTxDone)
}

// call turns a panic into an error. Otherwise, net/http would close the connection without a
// response, and the middleware around the handler would never finish.
func (h handler) call(w http.ResponseWriter, r *http.Request) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("panic: %v\n%s", cause, debug.Stack())
		}
	}()
	return h(w, r)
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
