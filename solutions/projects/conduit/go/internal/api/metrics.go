package api

import (
	"context"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"conduit/internal/store"
)

// backlogTimeout is well below the 10 seconds after which Prometheus abandons a scrape.
const backlogTimeout = 3 * time.Second

var backlogDesc = prometheus.NewDesc(
	"outbox_pending_notifications", "Notifications that are neither delivered nor rejected.", nil, nil)

// backlogCollector counts the outbox during each scrape. Unlike a GaugeFunc, it can leave its
// sample out when the database is down.
type backlogCollector struct {
	store *store.Store
}

func (c backlogCollector) Describe(descs chan<- *prometheus.Desc) {
	descs <- backlogDesc
}

func (c backlogCollector) Collect(metrics chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), backlogTimeout)
	defer cancel()
	pending, err := c.store.PendingNotifications(ctx)
	if err != nil {
		// prometheus.NewInvalidMetric would fail the whole scrape with a 500.
		slog.Warn("could not measure the outbox", "error", err)
		return
	}
	metrics <- prometheus.MustNewConstMetric(backlogDesc, prometheus.GaugeValue, float64(pending))
}
