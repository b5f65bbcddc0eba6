package saga

import "context"

// A Kind says what happened to an order.
type Kind string

const (
	// From the customer.
	Placed          Kind = "Placed"
	Tipped          Kind = "Tipped"
	CancelRequested Kind = "CancelRequested"

	// From Payments.
	Paid     Kind = "Paid"
	Declined Kind = "Declined"
	Refunded Kind = "Refunded"

	// From Inventory.
	Reserved   Kind = "Reserved"
	OutOfStock Kind = "OutOfStock"
	Released   Kind = "Released"

	// From Orders.
	Confirmed Kind = "Confirmed"
	Canceled  Kind = "Canceled"

	// From Shipping.
	Shipped Kind = "Shipped"
)

// An Event's numbers are at least 1 where they apply, and otherwise 0.
type Event struct {
	Kind     Kind
	Cents    int64 // The price of the whole order for Placed, or the tip for Tipped.
	Quantity int64 // For Placed and Paid.
}

// A Message carries an event on the bus. Any ID can be 0.
type Message struct {
	Order                  int64
	Event                  Event
	Correlation, Causation int64
}

// A Service updates its state, and returns an event and true if it has one to publish.
type Service interface {
	Handle(order int64, event Event) (Event, bool)
}

// A DB is the database of one service.
type DB interface {
	Begin(ctx context.Context) (Tx, error)
}

// A Tx is a transaction. Its writes take effect atomically, when it commits.
type Tx interface {
	// MarkProcessed adds a message ID to the inbox, and reports whether it was new.
	MarkProcessed(id int64) (isNew bool, err error)
	// Load returns a copy of the stored service.
	Load() (Service, error)
	// Save stores the current state of a service that Load returned.
	Save(service Service) error
	// Publish adds a message to the outbox.
	Publish(message Message) error
	// Commit ends the transaction. After an error, it may or may not have taken effect.
	Commit() error
	// Rollback ends the transaction without its writes. It does nothing after Commit.
	Rollback()
}
