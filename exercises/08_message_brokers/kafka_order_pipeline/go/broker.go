package pipeline

import (
	"context"
	"errors"
)

// A Topic is the name of a Kafka topic.
type Topic string

const (
	Orders  Topic = "orders"
	Sales   Topic = "sales"
	Charges Topic = "charges"
	Dead    Topic = "dead"

	PaymentChangelog Topic = "payment-changelog"
	StockChangelog   Topic = "stock-changelog"
	TotalsChangelog  Topic = "totals-changelog"
)

// A Stage is one step of the pipeline.
type Stage string

const (
	Payment Stage = "payment"
	Stock   Stage = "stock"
	Totals  Stage = "totals"
)

// A TopicConfig has a topic's partition count and cleanup policy.
type TopicConfig struct {
	Partitions int
	// A compacted topic keeps only the latest record for each key, indefinitely. Any other topic deletes
	// records after a retention period, which is long enough for its regular consumers to read them.
	Compact bool
}

// An Event says that an order was placed or canceled. One order's events differ only in Canceled.
type Event struct {
	Order, Customer, Seller, Item int64
	Quantity, Cents               int64
	Canceled                      bool
}

// A Record is an event in a partition. Offsets increase, but they have gaps.
type Record struct {
	Offset int64
	Event  Event
}

// An Output is an event to produce. It is sent with the key that your Key function returns.
type Output struct {
	Topic Topic
	Event Event
}

// A Change is a record in a changelog.
type Change struct{ Key, Value int64 }

// A Transaction's writes are committed atomically.
type Transaction struct {
	Outputs []Output
	Changes []Change // For this worker's partition of its stage's changelog.
	Offset  int64    // The input's new committed offset: the last processed offset plus 1.
}

var (
	// ErrAborted means that nothing was written. The same worker will be polled again.
	ErrAborted = errors.New("the transaction was aborted")
	// ErrFenced means that the transaction may or may not have been committed. A new worker takes over.
	ErrFenced = errors.New("the worker was fenced")
)

// A Client is a worker's connection to Kafka, for one input partition.
type Client interface {
	// Fetch returns some records, starting at the committed offset.
	Fetch(ctx context.Context) ([]Record, error)
	// Commit may return ErrAborted or ErrFenced.
	Commit(ctx context.Context, tx Transaction) error
}

// An Authorizer reports whether the bank approves a payment.
type Authorizer func(Event) bool
