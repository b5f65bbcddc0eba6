// Package server runs an HTTP server with logging, metrics, limits and graceful shutdown.
package server

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"conduit/internal/config"
	"conduit/internal/httpx"
)

// Run handles requests until ctx is canceled, and then waits for the work in flight.
// It adds the middleware and the routes that every process has to mux, and starts the tasks.
func Run(ctx context.Context, cfg config.Server, mux *http.ServeMux, tasks ...Task) error {
	mux.Handle("GET /health", httpx.Handler(health))
	mux.Handle("GET /ready", readiness(ctx))
	mux.Handle("GET /metrics", promhttp.Handler())
	// This pattern matches every request that no other pattern does.
	mux.Handle("/", httpx.Handler(unknownPath))
	routes := lingeringClose(logRequests(measureRequests(mux, limitBody(cfg.MaxBodyBytes, mux))))

	// Each connection gets a goroutine, so a slow client can't block the others. Without
	// timeouts, it could keep that goroutine and its socket forever.
	server := &http.Server{
		Handler:           routes,
		ReadHeaderTimeout: 30 * time.Second,
		ReadTimeout:       time.Minute,
		WriteTimeout:      2 * time.Minute,
		IdleTimeout:       2 * time.Minute,
	}
	listener, err := net.Listen("tcp", cfg.Address)
	if err != nil {
		return fmt.Errorf("bind to HOST and PORT: %w", err)
	}
	slog.Info("listening", "address", cfg.Address)
	tasksDone := startTasks(ctx, tasks)

	// The buffer lets the goroutine finish even if nothing receives its error.
	serveErr := make(chan error, 1)
	go func() { serveErr <- server.Serve(listener) }()
	select {
	case err := <-serveErr:
		return fmt.Errorf("accept connections: %w", err)
	case <-ctx.Done():
	}

	slog.Info("shutting down")
	// ctx is already canceled, so the grace period needs a new context.
	graceCtx, cancel := context.WithTimeout(context.Background(), cfg.ShutdownGrace)
	defer cancel()
	// The load balancer keeps sending requests until it notices that /ready fails.
	time.Sleep(cfg.ShutdownDelay)
	if err := server.Shutdown(graceCtx); err != nil {
		// Closing the connections also cancels their requests' contexts.
		server.Close()
		return fmt.Errorf("wait for requests in flight: %w", err)
	}
	select {
	case <-tasksDone:
		return nil
	case <-graceCtx.Done():
		return fmt.Errorf("wait for background tasks: %w", graceCtx.Err())
	}
}

func health(w http.ResponseWriter, r *http.Request) error {
	return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"status": "ok"})
}

// readiness fails once ctx is canceled. It doesn't check the database, because an outage would then
// remove every replica from the load balancer at once.
func readiness(ctx context.Context) httpx.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if ctx.Err() != nil {
			return httpx.NewError(http.StatusServiceUnavailable, "ready", "is shutting down")
		}
		return httpx.WriteJSON(w, http.StatusOK, httpx.Envelope{"status": "ready"})
	}
}

func unknownPath(w http.ResponseWriter, r *http.Request) error {
	return httpx.NewError(http.StatusNotFound, "path", "not found")
}
