package saga

import "context"

// Limit is the maximum price of one order, in cents.
const Limit = 10_000

// Payments charges and refunds customers.
type Payments struct {
	Balance int64
	charges ledger
}

// NewPayments returns a service with a balance of 0.
func NewPayments() *Payments {
	return &Payments{charges: ledger{}}
}

// Handle responds to these events:
//
//   - Placed: publishes Declined if the price is above Limit. Otherwise, it adds the price to Balance
//     and publishes Paid with the order's quantity.
//   - Tipped: adds to Balance, no matter what happens to the order. Tips are never refunded.
//   - Canceled: publishes Refunded if there was a payment to return.
func (p *Payments) Handle(order int64, event Event) (Event, bool) {
	switch {
	case event.Kind == Placed && !p.charges[order].canceled:
		if event.Cents > Limit {
			return Event{Kind: Declined}, true
		}

		p.Balance += event.Cents
		p.charges[order] = holding{amount: event.Cents}
		return Event{Kind: Paid, Quantity: event.Quantity}, true
	case event.Kind == Tipped:
		p.Balance += event.Cents
	case event.Kind == Canceled:
		// The compensating transaction: the charge is already committed, so a refund has to undo it.
		if cents := p.charges.cancel(order); cents > 0 {
			p.Balance -= cents
			return Event{Kind: Refunded}, true
		}
	}
	return Event{}, false
}

// Inventory reserves and releases stock.
type Inventory struct {
	Stock        int64
	reservations ledger
}

// NewInventory returns a service with that many items in stock.
func NewInventory(stock int64) *Inventory {
	return &Inventory{Stock: stock, reservations: ledger{}}
}

// Handle responds to these events:
//
//   - Paid: publishes OutOfStock if there are too few items. Otherwise, it subtracts the quantity from
//     Stock and publishes Reserved.
//   - Canceled: publishes Released if there was stock to return.
func (inv *Inventory) Handle(order int64, event Event) (Event, bool) {
	switch {
	case event.Kind == Paid && !inv.reservations[order].canceled:
		if event.Quantity > inv.Stock {
			return Event{Kind: OutOfStock}, true
		}

		inv.Stock -= event.Quantity
		inv.reservations[order] = holding{amount: event.Quantity}
		return Event{Kind: Reserved}, true
	case event.Kind == Canceled:
		if quantity := inv.reservations.cancel(order); quantity > 0 {
			inv.Stock += quantity
			return Event{Kind: Released}, true
		}
	}
	return Event{}, false
}

// Orders decides whether each order is completed or undone.
type Orders struct {
	decided map[int64]bool
}

// NewOrders returns a service that has made no decisions.
func NewOrders() *Orders {
	return &Orders{decided: map[int64]bool{}}
}

// Handle decides according to whichever of these events arrives first:
//
//   - Reserved: publishes Confirmed.
//   - Declined, OutOfStock or CancelRequested: publishes Canceled.
func (o *Orders) Handle(order int64, event Event) (Event, bool) {
	// The first decision is final, or a late cancellation could refund an order that has shipped.
	if o.decided[order] {
		return Event{}, false
	}

	switch event.Kind {
	case Reserved:
		o.decided[order] = true
		return Event{Kind: Confirmed}, true
	case Declined, OutOfStock, CancelRequested:
		o.decided[order] = true
		return Event{Kind: Canceled}, true
	}
	return Event{}, false
}

// Shipping sends parcels. Its zero value is ready to use.
type Shipping struct {
	Parcels []int64
}

// Handle responds to Confirmed by appending the order to Parcels and publishing Shipped.
func (s *Shipping) Handle(order int64, event Event) (Event, bool) {
	if event.Kind != Confirmed {
		return Event{}, false
	}
	s.Parcels = append(s.Parcels, order)
	return Event{Kind: Shipped}, true
}

// Consume delivers a message to the service that is stored in db, in a transaction that uses ctx.
func Consume(ctx context.Context, db DB, id int64, message Message) error {
	tx, err := db.Begin(ctx)
	if err != nil {
		return err
	}
	defer tx.Rollback()

	// An idempotent consumer: the ID commits together with the effects, so a redelivered message is
	// skipped exactly when it has already been applied.
	isNew, err := tx.MarkProcessed(id)
	if err != nil {
		return err
	}
	if !isNew {
		return nil
	}

	service, err := tx.Load()
	if err != nil {
		return err
	}

	if event, ok := service.Handle(message.Order, message.Event); ok {
		// A transactional outbox: the message is only sent if the new state is committed too.
		outgoing := Message{Order: message.Order, Event: event, Correlation: message.Correlation, Causation: id}
		if err := tx.Publish(outgoing); err != nil {
			return err
		}
	}

	if err := tx.Save(service); err != nil {
		return err
	}
	return tx.Commit()
}

// A ledger remembers what a service took for each order.
type ledger map[int64]holding

type holding struct {
	amount   int64
	canceled bool
}

// cancel returns the amount to give back. It leaves a tombstone, because Canceled can overtake the
// event that it undoes, and that event must then be ignored.
func (l ledger) cancel(order int64) int64 {
	amount := l[order].amount
	l[order] = holding{canceled: true}
	return amount
}
