package contract

// Event is the routing key of a message.
type Event string

// The body of TipRequested is a PaymentRequest, and the others have a PaymentRef.
const (
	TipRequested     Event = "tip.requested"
	PaymentSucceeded Event = "payment.succeeded"
	PaymentFailed    Event = "payment.failed"
	RefundRequested  Event = "refund.requested"
	PaymentRefunded  Event = "payment.refunded"
)

// The names of the queues, without the configured prefix.
const (
	PaymentsQueue = "payments"
	TipsQueue     = "tips"
)

// Bindings lists the events that each queue receives.
var Bindings = map[string][]Event{
	PaymentsQueue: {TipRequested, RefundRequested},
	TipsQueue:     {PaymentSucceeded, PaymentFailed, PaymentRefunded},
}

// PaymentRef names a payment, and the tip that has the same ID.
type PaymentRef struct {
	ID string `json:"id"`
}

func (p PaymentRef) Validate() error {
	v := Validator{}
	v.ID("id", p.ID)
	return v.Err()
}
