package server

import (
	"log/slog"
	"net/http"
	"time"

	"conduit/internal/tracing"
)

// logRequests is middleware that gives each request its IDs and logs one line for it.
func logRequests(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		started := time.Now()
		trace := tracing.Extract(r.Header)
		r = r.WithContext(tracing.NewContext(r.Context(), trace))
		w.Header().Set("X-Request-Id", trace.RequestID)

		recorder := &statusRecorder{ResponseWriter: w, status: http.StatusOK}
		next.ServeHTTP(recorder, r)

		// The query string, headers and body are left out because they may contain secrets.
		slog.InfoContext(r.Context(), "request",
			"method", r.Method,
			"path", r.URL.Path,
			"status", recorder.status,
			"duration_ms", float64(time.Since(started).Microseconds())/1000,
		)
	})
}

// statusRecorder remembers the status, which a ResponseWriter doesn't expose.
type statusRecorder struct {
	http.ResponseWriter
	status int
}

func (r *statusRecorder) WriteHeader(status int) {
	r.status = status
	r.ResponseWriter.WriteHeader(status)
}

// Unwrap lets http.ResponseController reach the connection, for example to flush or set a deadline.
func (r *statusRecorder) Unwrap() http.ResponseWriter {
	return r.ResponseWriter
}
