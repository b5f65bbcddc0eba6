// # Handle duplicate and out-of-order payment events
//
// The payment service receives an event whenever an order is placed or canceled. Each event may be
// delivered more than once, and a cancellation may arrive before the order it cancels. Implement the two
// event handlers. Amounts are in cents and can be 0.
//
// 1. The first `OnPlaced` for an order returns the amount to charge, and true.
// 2. An order that has already been canceled is never charged.
// 3. The first `OnCanceled` for a charged order returns the amount that was charged, as a refund, and
//    true.
// 4. A call that neither charges nor refunds returns 0 and false.
//
// Example: `OnPlaced(7, 30)` charges 30, and then `OnCanceled(7)` refunds 30. Order 8 is canceled and then
// placed, and both calls return 0 and false.
//
// Before you start: when an unknown order is canceled, there is nothing to undo. Does that mean there is
// nothing to do?
//
// How it's tested: examples and random event sequences are compared with a model.

package payments

// Payments is used by one goroutine.
type Payments struct {
	// Add your fields here.
}

func New() *Payments {
	panic("step 1: decide what to store for each order")
}

func (p *Payments) OnPlaced(order, cents int64) (charge int64, ok bool) {
	panic("step 2: return the amount to charge, if any")
}

func (p *Payments) OnCanceled(order int64) (refund int64, ok bool) {
	panic("step 3: return the amount to refund, if any")
}
