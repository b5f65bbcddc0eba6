// Conduit is the backend of a blogging site.
package main

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"syscall"

	"conduit/internal/api"
	"conduit/internal/config"
	"conduit/internal/events"
	"conduit/internal/payments"
	"conduit/internal/postgres"
	"conduit/internal/store"
	"conduit/internal/tracing"
	"conduit/internal/worker"
)

func main() {
	slog.SetDefault(slog.New(tracing.LogHandler{Handler: slog.NewJSONHandler(os.Stdout, nil)}))
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// run is separate from main because os.Exit skips deferred calls.
func run() error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	cfg, err := config.Load()
	if err != nil {
		return err
	}
	db, err := postgres.Open(ctx, cfg.Database)
	if err != nil {
		return fmt.Errorf("open the database at DATABASE_URL: %w", err)
	}
	defer db.Close()
	if cfg.Role == config.RolePayments {
		return payments.Run(ctx, cfg, db)
	}
	if err := store.Migrate(ctx, db); err != nil {
		return fmt.Errorf("migrate the database: %w", err)
	}
	if cfg.Role == config.RoleWorker {
		return worker.Run(ctx, cfg, store.New(db), events.NewOutbox(db, cfg.Outbox))
	}
	return api.Run(ctx, cfg, store.New(db))
}
