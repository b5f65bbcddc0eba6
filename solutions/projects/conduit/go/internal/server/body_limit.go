package server

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"time"

	"conduit/internal/httpx"
)

const lingerTimeout = 2 * time.Second

// limitBody is middleware that reads the body, and responds with 413 as soon as it is too large.
func limitBody(maxBytes int64, next http.Handler) httpx.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if r.ContentLength > maxBytes {
			return bodyTooLarge(w)
		}
		// A chunked body has no Content-Length, so its bytes are counted as they arrive.
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBytes))
		var tooLarge *http.MaxBytesError
		if errors.As(err, &tooLarge) {
			return bodyTooLarge(w)
		}
		if err != nil {
			return httpx.NewError(http.StatusUnprocessableEntity, "body", "is incomplete")
		}
		r.Body = io.NopCloser(bytes.NewReader(body))
		next.ServeHTTP(w, r)
		return nil
	}
}

func bodyTooLarge(w http.ResponseWriter) error {
	// Otherwise, net/http may wait for the rest of the body so that it can reuse the connection.
	w.Header().Set("Connection", "close")
	return httpx.NewError(http.StatusRequestEntityTooLarge, "body", "is too large")
}

// lingeringClose is middleware that sends a connection's last response, and then discards the rest
// of the request for a moment. Closing a socket with unread data resets the connection, so a client
// that is still sending would never see the response.
func lingeringClose(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r)
		if w.Header().Get("Connection") != "close" {
			return
		}
		// The connection is about to be closed anyway, so errors don't matter.
		controller := http.NewResponseController(w)
		_ = controller.EnableFullDuplex()
		_ = controller.Flush()
		_ = controller.SetReadDeadline(time.Now().Add(lingerTimeout))
		_, _ = io.Copy(io.Discard, r.Body)
	})
}
