package events

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

const confirmTimeout = 5 * time.Second

var errNotPublished = errors.New("could not publish an event")

// relay publishes the outbox's events until ctx is canceled or the broker fails.
func (b *Bus) relay(ctx context.Context, conn *amqp.Connection) error {
	p, err := newPublisher(conn, b.Config.Prefix+exchangeName)
	if err != nil {
		return fmt.Errorf("start publishing: %w", err)
	}
	for ctx.Err() == nil {
		// A shutdown lets the event finish, so that nobody has to wait for its lease to expire.
		found, err := b.Outbox.sendNext(context.WithoutCancel(ctx), p.publish)
		switch {
		case errors.Is(err, errNotPublished):
			return err
		case err != nil:
			slog.Error("could not update the event outbox", "error", err)
		case found:
			continue
		}
		sleep(ctx, b.Outbox.config.Poll)
	}
	return ctx.Err()
}

// publisher sends one message at a time, and must not be used again after an error.
type publisher struct {
	channel  *amqp.Channel
	exchange string
	returns  <-chan amqp.Return
}

func newPublisher(conn *amqp.Connection, exchange string) (*publisher, error) {
	ch, err := conn.Channel()
	if err != nil {
		return nil, err
	}
	if err := ch.Confirm(noWait); err != nil {
		return nil, err
	}
	// Without the buffer, a returned message would block the goroutine that reads the connection.
	returns := ch.NotifyReturn(make(chan amqp.Return, 1))
	return &publisher{channel: ch, exchange: exchange, returns: returns}, nil
}

// publish only succeeds once the broker has stored the message in a queue.
func (p *publisher) publish(key string, body []byte) error {
	confirmation, err := p.channel.PublishWithDeferredConfirm(p.exchange, key, mandatory, immediate, amqp.Publishing{
		ContentType:  "application/json",
		DeliveryMode: amqp.Persistent,
		Body:         body,
	})
	if err != nil {
		return fmt.Errorf("%w: %w", errNotPublished, err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), confirmTimeout)
	defer cancel()
	// After a negative confirm or a lost connection, acked is false but err is nil.
	if acked, err := confirmation.WaitContext(ctx); err != nil || !acked {
		return fmt.Errorf("%w: the broker didn't confirm %s", errNotPublished, key)
	}
	// The broker also confirms an unroutable message, but returns it first.
	if len(p.returns) > 0 {
		return fmt.Errorf("%w: no queue is bound to %s", errNotPublished, key)
	}
	return nil
}
