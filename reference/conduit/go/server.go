package main

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"time"
)

// serve handles requests until ctx is canceled, and then waits for the ones in flight.
func serve(ctx context.Context, config Config, routes http.Handler) error {
	// Each connection gets a goroutine, so a slow client can't block the others. Without
	// timeouts, it could keep that goroutine and its socket forever.
	server := &http.Server{
		Handler:           routes,
		ReadHeaderTimeout: 30 * time.Second,
		ReadTimeout:       time.Minute,
		WriteTimeout:      2 * time.Minute,
		IdleTimeout:       2 * time.Minute,
	}
	listener, err := net.Listen("tcp", config.Address)
	if err != nil {
		return fmt.Errorf("bind to HOST and PORT: %w", err)
	}
	slog.Info("listening", "address", config.Address)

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
	graceCtx, cancel := context.WithTimeout(context.Background(), config.ShutdownGrace)
	defer cancel()
	if err := server.Shutdown(graceCtx); err != nil {
		// Closing the connections also cancels their requests' contexts.
		server.Close()
		return fmt.Errorf("wait for requests in flight: %w", err)
	}
	return nil
}
