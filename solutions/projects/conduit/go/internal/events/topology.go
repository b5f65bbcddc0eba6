package events

import (
	amqp "github.com/rabbitmq/amqp091-go"

	"conduit/internal/contract"
)

const (
	exchangeName    = "events"
	deadLettersName = "dead-letters"
)

// These constants name the library's positional flags.
const (
	durable    = true
	mandatory  = true
	autoAck    = false
	autoDelete = false
	exclusive  = false
	immediate  = false
	internal   = false
	multiple   = false
	noLocal    = false
	noWait     = false
)

// declareTopology also declares the other service's queue. That service may not have started yet,
// and an exchange doesn't keep a message that no queue is bound to receive.
func declareTopology(conn *amqp.Connection, prefix string) error {
	ch, err := conn.Channel()
	if err != nil {
		return err
	}
	defer ch.Close()

	exchange, deadLetters := prefix+exchangeName, prefix+deadLettersName
	err = ch.ExchangeDeclare(exchange, amqp.ExchangeTopic, durable, autoDelete, internal, noWait, nil)
	if err != nil {
		return err
	}
	if _, err := ch.QueueDeclare(deadLetters, durable, autoDelete, exclusive, noWait, nil); err != nil {
		return err
	}
	// The default exchange, "", routes a rejected message to the queue that the key names.
	args := amqp.Table{"x-dead-letter-exchange": "", "x-dead-letter-routing-key": deadLetters}
	for queue, keys := range contract.Bindings {
		if _, err := ch.QueueDeclare(prefix+queue, durable, autoDelete, exclusive, noWait, args); err != nil {
			return err
		}
		for _, key := range keys {
			if err := ch.QueueBind(prefix+queue, string(key), exchange, noWait, nil); err != nil {
				return err
			}
		}
	}
	return nil
}
