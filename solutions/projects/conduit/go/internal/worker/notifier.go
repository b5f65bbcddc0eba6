package worker

import (
	"context"
	"log/slog"

	"conduit/internal/config"
	"conduit/internal/httpx"
	"conduit/internal/store"
	"conduit/internal/tracing"
)

// notifier delivers each notification in the outbox at least once.
type notifier struct {
	config config.Outbox
	store  *store.Store
	http   *httpx.Client
}

// deliverNext reports whether a notification was due. It claims only one, because the leases of a
// batch could expire while they wait for their turn.
func (n *notifier) deliverNext(ctx context.Context) (bool, error) {
	notification, found, err := n.store.ClaimNotification(ctx, n.config.Lease)
	if err != nil || !found {
		return false, err
	}
	trace := tracing.New()
	if notification.Trace != nil {
		trace = *notification.Trace
	}
	ctx = tracing.NewContext(ctx, trace)

	resp, err := n.http.PostJSON(ctx, n.config.NotifyURL, notification.Key, notification.Payload)
	log := slog.With("key", notification.Key, "attempt", notification.Attempt, "status", resp.Status)
	switch {
	case resp.Retryable():
		log.WarnContext(ctx, "notification failed", "error", err)
		return true, n.store.RetryNotification(ctx, notification, n.config.Retry)
	case resp.Status/100 == 2:
		log.InfoContext(ctx, "notification delivered")
	default:
		log.ErrorContext(ctx, "notification rejected")
	}
	// If this fails, the notification is sent again after the lease, with the same key.
	return true, n.store.DeleteNotification(ctx, notification)
}
