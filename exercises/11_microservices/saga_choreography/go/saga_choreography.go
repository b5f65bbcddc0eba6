// # Saga pattern: choreography with events
//
// Four services process an order without ever calling each other. Each service receives every message at
// least once and in any order, and it may respond by publishing one event for the same order. An order is
// placed only once. The events and the database interface are in `messages.go`.
//
// 1. Each service handles the events that its comment lists, and ignores all others.
// 2. `Orders` makes one decision per order, even if it hasn't received `Placed` yet.
// 3. On `Canceled`, `Payments` and `Inventory` return what they still hold for that order, if anything.
// 4. Whether or not they took anything, they ignore `Placed` and `Paid` for that order from then on.
// 5. `Consume` skips a message whose ID has already been processed, and returns nil.
// 6. The new state, the ID and the outgoing message, if any, are stored in one transaction.
// 7. An outgoing message keeps the `Order` and the `Correlation` of the incoming message.
// 8. Its `Causation` is the incoming message's ID.
// 9. `Consume` returns the database's first error, so that the bus redelivers the message.
// 10. It never leaves a transaction open.
//
// Example with no stock: `Placed`, `Paid`, `OutOfStock`, `Canceled`, `Refunded`.
//
// How it's tested: the tests check each service in isolation, fail every database call in turn, and run
// random schedules with duplicates, failures and cancellations. Once the bus is idle, the money, stock and
// parcels must be consistent with the orders. There is only one goroutine. The fake database copies a service
// by replaying its events, so keep all state in the service's fields.

package saga

import "context"

// Limit is the maximum price of one order, in cents.
const Limit = 10_000

// Payments charges and refunds customers.
type Payments struct {
	Balance int64
	// Add your fields here.
}

// NewPayments returns a service with a balance of 0.
func NewPayments() *Payments {
	panic("step 1: set up the payment service")
}

// Handle responds to these events:
//
//   - Placed: publishes Declined if the price is above Limit. Otherwise, it adds the price to Balance
//     and publishes Paid with the order's quantity.
//   - Tipped: adds to Balance, no matter what happens to the order. Tips are never refunded.
//   - Canceled: publishes Refunded if there was a payment to return.
func (p *Payments) Handle(order int64, event Event) (Event, bool) {
	panic("step 2: charge, take tips and refund")
}

// Inventory reserves and releases stock.
type Inventory struct {
	Stock int64
	// Add your fields here.
}

// NewInventory returns a service with that many items in stock.
func NewInventory(stock int64) *Inventory {
	panic("step 3: set up the inventory service")
}

// Handle responds to these events:
//
//   - Paid: publishes OutOfStock if there are too few items. Otherwise, it subtracts the quantity from
//     Stock and publishes Reserved.
//   - Canceled: publishes Released if there was stock to return.
func (inv *Inventory) Handle(order int64, event Event) (Event, bool) {
	panic("step 4: reserve and release")
}

// Orders decides whether each order is completed or undone.
type Orders struct {
	// Add your fields here.
}

// NewOrders returns a service that has made no decisions.
func NewOrders() *Orders {
	panic("step 5: set up the order service")
}

// Handle decides according to whichever of these events arrives first:
//
//   - Reserved: publishes Confirmed.
//   - Declined, OutOfStock or CancelRequested: publishes Canceled.
func (o *Orders) Handle(order int64, event Event) (Event, bool) {
	panic("step 6: confirm or cancel, once")
}

// Shipping sends parcels. Its zero value is ready to use.
type Shipping struct {
	Parcels []int64
}

// Handle responds to Confirmed by appending the order to Parcels and publishing Shipped.
func (s *Shipping) Handle(order int64, event Event) (Event, bool) {
	panic("step 7: ship confirmed orders")
}

// Consume delivers a message to the service that is stored in db, in a transaction that uses ctx.
func Consume(ctx context.Context, db DB, id int64, message Message) error {
	panic("step 8: handle a new message in one transaction")
}
