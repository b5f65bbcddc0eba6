// Package worker does Conduit's background work.
package worker

import (
	"context"
	"net/http"

	"conduit/internal/config"
	"conduit/internal/httpx"
	"conduit/internal/server"
	"conduit/internal/store"
)

// Run delivers notifications until ctx is canceled. Its server has none of the API's routes.
func Run(ctx context.Context, cfg config.Config, db *store.Store) error {
	n := &notifier{config: cfg.Outbox, store: db, http: httpx.NewClient(cfg.Outbox.NotifyTimeout)}
	deliver := server.Poll("notifications", cfg.Outbox.Poll, n.deliverNext)
	// No load balancer has to notice that a worker is stopping.
	cfg.Server.ShutdownDelay = 0
	return server.Run(ctx, cfg.Server, http.NewServeMux(), deliver)
}
