package events

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"

	amqp "github.com/rabbitmq/amqp091-go"

	"conduit/internal/contract"
)

// prefetch limits the unacknowledged messages, so that one instance can't take the whole backlog.
const prefetch = 16

// ErrPoison marks a message that can never be processed. Any other error causes a retry.
var ErrPoison = errors.New("poison message")

// A Handler must be idempotent, because a message can arrive more than once.
type Handler func(ctx context.Context, body []byte) error

// Handle returns a Handler that decodes and validates the body for fn.
func Handle[T interface{ Validate() error }](fn func(context.Context, T) error) Handler {
	return func(ctx context.Context, body []byte) error {
		var event T
		if err := json.Unmarshal(body, &event); err != nil {
			return fmt.Errorf("%w: %w", ErrPoison, err)
		}
		// Unmarshal accepts missing fields, and even the body null.
		if err := event.Validate(); err != nil {
			return fmt.Errorf("%w: %w", ErrPoison, err)
		}
		return fn(ctx, event)
	}
}

// consume handles messages until ctx is canceled or the broker fails. The broker requeues the
// unacknowledged ones when the connection closes.
func (b *Bus) consume(ctx context.Context, conn *amqp.Connection) error {
	ch, err := conn.Channel()
	if err != nil {
		return fmt.Errorf("open a channel: %w", err)
	}
	if err := ch.Qos(prefetch, 0, false); err != nil {
		return fmt.Errorf("set the prefetch count: %w", err)
	}
	deliveries, err := ch.Consume(b.Config.Prefix+b.Queue, "", autoAck, exclusive, noLocal, noWait, nil)
	if err != nil {
		return fmt.Errorf("start consuming: %w", err)
	}
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case delivery, ok := <-deliveries:
			if !ok {
				return errors.New("the connection was lost, or the queue was deleted")
			}
			if err := b.process(ctx, delivery); err != nil {
				return fmt.Errorf("acknowledge a message: %w", err)
			}
		}
	}
}

// process only acknowledges a message after its handler has committed.
func (b *Bus) process(ctx context.Context, d amqp.Delivery) error {
	err := b.dispatch(ctx, d)
	if err == nil {
		return d.Ack(multiple)
	}
	requeue := !errors.Is(err, ErrPoison)
	slog.Error("could not process a message", "event", d.RoutingKey, "requeue", requeue, "error", err)
	if requeue {
		// The broker redelivers right away, so an outage would otherwise cause a busy loop.
		sleep(ctx, b.Config.Retry)
	}
	return d.Nack(multiple, requeue)
}

func (b *Bus) dispatch(ctx context.Context, d amqp.Delivery) error {
	handler, ok := b.Handlers[contract.Event(d.RoutingKey)]
	if !ok {
		return fmt.Errorf("%w: unknown event", ErrPoison)
	}
	return handler(ctx, d.Body)
}
