// Package worker does Conduit's background work.
package worker

import (
	"context"
	"net/http"

	"conduit/internal/config"
	"conduit/internal/contract"
	"conduit/internal/events"
	"conduit/internal/httpx"
	"conduit/internal/server"
	"conduit/internal/store"
)

// Run delivers notifications and events until ctx is canceled. Its server has none of the API's routes.
func Run(ctx context.Context, cfg config.Config, db *store.Store, outbox *events.Outbox) error {
	n := &notifier{config: cfg.Outbox, store: db, http: httpx.NewClient(cfg.Outbox.NotifyTimeout)}
	deliver := server.Poll("notifications", cfg.Outbox.Poll, n.deliverNext)
	bus := &events.Bus{
		Config: cfg.Broker,
		Outbox: outbox,
		Queue:  contract.TipsQueue,
		Handlers: map[contract.Event]events.Handler{
			contract.PaymentSucceeded: events.Handle(db.CompleteTip),
			contract.PaymentFailed:    events.Handle(db.FailTip),
			contract.PaymentRefunded:  events.Handle(db.MarkTipRefunded),
		},
	}
	// No load balancer has to notice that a worker is stopping.
	cfg.Server.ShutdownDelay = 0
	return server.Run(ctx, cfg.Server, http.NewServeMux(), deliver, bus.Run)
}
