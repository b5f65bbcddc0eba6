// Conduit is the backend of a blogging site.
package main

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"syscall"
)

func main() {
	slog.SetDefault(slog.New(slog.NewJSONHandler(os.Stdout, nil)))
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// run is separate from main because os.Exit skips deferred calls.
func run() error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	config, err := loadConfig()
	if err != nil {
		return err
	}
	store, err := openStore(ctx, config.DataDir)
	if err != nil {
		return fmt.Errorf("open the database in DATA_DIR (%s): %w", config.DataDir, err)
	}
	defer store.Close()

	app := &App{
		config:    config,
		store:     store,
		passwords: newPasswordHasher(config.FastHashing),
		logins:    newLoginLimiter(config.LoginLimit, config.LoginWindow),
	}
	go app.logins.Sweep(ctx)
	return serve(ctx, config, app.routes())
}
