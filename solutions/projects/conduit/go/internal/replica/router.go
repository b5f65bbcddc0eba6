// Package replica sends reads to a PostgreSQL standby, with read-your-writes consistency.
//
// Every write increments its user's write count, which is replicated like any other row. If the
// standby has the primary's count, it has all of that user's writes. A WAL position (LSN) would also
// work, but it is only known after the commit, so a crash could keep it from being saved.
package replica

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"conduit/internal/config"
	"conduit/internal/postgres"
	"conduit/internal/store"
)

// maxPause limits how long a standby that has recovered stays unused.
const maxPause = 3 * time.Second

var errBehind = errors.New("the standby lacks some of the user's writes")

// Router chooses the server for each read. It is safe for concurrent use.
type Router struct {
	primary *store.Store
	standby *postgres.DB // nil if there is none
	pause   time.Duration
	paused  atomic.Bool
}

// NewRouter doesn't connect yet, so the API can start while the standby is down.
func NewRouter(ctx context.Context, cfg config.Standby, primary *store.Store) (*Router, error) {
	if cfg.URL == "" {
		return &Router{primary: primary}, nil
	}
	standby, err := postgres.New(ctx, cfg.Database)
	if err != nil {
		return nil, fmt.Errorf("open the database at DATABASE_REPLICA_URL: %w", err)
	}
	return &Router{primary: primary, standby: standby, pause: min(cfg.Poll, maxPause)}, nil
}

func (r *Router) Close() {
	if r.standby != nil {
		r.standby.Close()
	}
}

// Read runs fn on a snapshot that has all of the user's writes. If the standby fails, fn runs a
// second time, on the primary.
func (r *Router) Read(ctx context.Context, userID string, fn func(tx *store.Queries) error) error {
	if r.standby == nil || r.paused.Load() {
		return r.primary.Read(ctx, fn)
	}
	committed, err := r.primary.WriteCount(ctx, userID)
	if err != nil {
		return err
	}
	err = store.New(r.standby).Read(ctx, func(tx *store.Queries) error {
		replayed, err := tx.WriteCount(ctx, userID)
		if err != nil {
			return err
		}
		if replayed < committed {
			return errBehind
		}
		return fn(tx)
	})
	// Neither a 404 nor a client that has disconnected means that the standby has failed.
	if err == nil || errors.As(err, new(store.NotFoundError)) || ctx.Err() != nil {
		return err
	}
	if !errors.Is(err, errBehind) {
		slog.WarnContext(ctx, "could not read from the standby", "error", err)
	}
	// Without a pause, every read would wait for the timeout during an outage.
	if errors.Is(err, postgres.ErrUnavailable) && r.paused.CompareAndSwap(false, true) {
		time.AfterFunc(r.pause, func() { r.paused.Store(false) })
	}
	return r.primary.Read(ctx, fn)
}
