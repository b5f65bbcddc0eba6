// Package events delivers events between the services at least once, through RabbitMQ.
package events

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"

	"conduit/internal/config"
	"conduit/internal/contract"
)

const (
	connectTimeout = 10 * time.Second
	closeTimeout   = 2 * time.Second
)

// Bus publishes the events in one service's outbox, and consumes that service's queue.
type Bus struct {
	Config   config.Broker
	Outbox   *Outbox
	Queue    string
	Handlers map[contract.Event]Handler
}

// Run keeps reconnecting until ctx is canceled, which amqp091-go leaves to its caller.
func (b *Bus) Run(ctx context.Context) {
	if b.Config.URL == "" {
		return
	}
	for ctx.Err() == nil {
		if err := b.runConnection(ctx); ctx.Err() == nil {
			slog.Warn("reconnecting to the broker", "error", err)
		}
		sleep(ctx, b.Config.Retry)
	}
}

// runConnection returns when either the publisher or the consumer fails, after stopping the other.
func (b *Bus) runConnection(ctx context.Context) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	conn, err := dial(ctx, b.Config.URL)
	if err != nil {
		return fmt.Errorf("connect: %w", err)
	}
	defer func() { conn.CloseDeadline(time.Now().Add(closeTimeout)) }()
	if err := declareTopology(conn, b.Config.Prefix); err != nil {
		return fmt.Errorf("declare the topology: %w", err)
	}
	var wg sync.WaitGroup
	wg.Go(func() { cancel(b.relay(ctx, conn)) })
	wg.Go(func() { cancel(b.consume(ctx, conn)) })
	wg.Wait()
	return context.Cause(ctx)
}

// dial returns a connection that is cut shortly after ctx is canceled. The library's calls ignore
// contexts, so closing the socket is the only way to interrupt one that is blocked.
func dial(ctx context.Context, url string) (*amqp.Connection, error) {
	return amqp.DialConfig(url, amqp.Config{
		Locale: "en_US",
		Dial: func(network, address string) (net.Conn, error) {
			dialer := net.Dialer{Timeout: connectTimeout}
			socket, err := dialer.DialContext(ctx, network, address)
			if err != nil {
				return nil, err
			}
			context.AfterFunc(ctx, func() {
				time.Sleep(closeTimeout)
				socket.Close()
			})
			// This deadline covers the handshake. After that, heartbeats detect a dead broker.
			return socket, socket.SetDeadline(time.Now().Add(connectTimeout))
		},
	})
}

// sleep returns early if ctx is canceled.
func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}
