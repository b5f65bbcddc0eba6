// Package payments is the payments service. It shares no tables with the API or the worker.
package payments

import (
	"context"
	"crypto/subtle"
	"fmt"
	"net/http"

	"conduit/internal/config"
	"conduit/internal/contract"
	"conduit/internal/events"
	"conduit/internal/httpx"
	"conduit/internal/payments/provider"
	"conduit/internal/payments/store"
	"conduit/internal/postgres"
	"conduit/internal/server"
)

// service holds the state that the handlers and the background tasks share.
type service struct {
	config   config.Payments
	db       *postgres.DB
	store    *store.Store
	provider *provider.Client
}

// Run migrates the service's own database, and then serves until ctx is canceled.
func Run(ctx context.Context, cfg config.Config, db *postgres.DB) error {
	if err := store.Migrate(ctx, db); err != nil {
		return fmt.Errorf("migrate the database: %w", err)
	}
	s := &service{
		config:   cfg.Payments,
		db:       db,
		store:    store.New(db, cfg.Payments.FeeBPS),
		provider: provider.NewClient(cfg.Payments.ProviderURL, cfg.Payments.ProviderTimeout),
	}
	bus := &events.Bus{
		Config:   cfg.Broker,
		Outbox:   events.NewOutbox(db, cfg.Outbox),
		Queue:    contract.PaymentsQueue,
		Handlers: s.eventHandlers(),
	}
	return server.Run(ctx, cfg.Server, s.routes(), s.settlePayments, bus.Run)
}

func (s *service) routes() *http.ServeMux {
	mux := http.NewServeMux()
	mux.Handle("POST /webhooks/provider", httpx.Handler(s.receiveWebhook))
	mux.Handle("PUT /payments/{id}", s.requireToken(s.putPayment))
	mux.Handle("GET /payments/{id}", s.requireToken(s.getPayment))
	mux.Handle("GET /accounts/{id}", s.requireToken(s.getAccount))
	mux.Handle("GET /accounts/{id}/entries", s.requireToken(s.listEntries))
	mux.Handle("PUT /payouts/{id}", s.requireToken(s.putPayout))
	mux.Handle("POST /projections/rebuild", s.requireToken(s.rebuildProjections))
	mux.Handle("POST /reconciliations", s.requireToken(s.reconcile))
	return mux
}

// requireToken is middleware that rejects a request unless it has the service token.
func (s *service) requireToken(next httpx.Handler) httpx.Handler {
	expected := []byte("Bearer " + s.config.ServiceToken)
	return func(w http.ResponseWriter, r *http.Request) error {
		if subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), expected) != 1 {
			return httpx.NewError(http.StatusUnauthorized, "token", "is missing or invalid")
		}
		return next(w, r)
	}
}
