package pipeline

import (
	"context"
	"strings"
)

const (
	partitions           = 8
	maxAuthorizeAttempts = 3
)

// The payment stage's states. An order that it has never seen is unpaid.
const (
	orderUnpaid = 0
	orderPaid   = 1
)

// Configure gives each topic 4 to 16 partitions. A changelog has as many as its stage's input.
func Configure(topic Topic) TopicConfig {
	// State must outlive any retention period, but compacting other topics would drop unread events.
	isChangelog := strings.HasSuffix(string(topic), "-changelog")
	return TopicConfig{Partitions: partitions, Compact: isChangelog}
}

// Key returns an event's partition key, for any topic other than a changelog.
func Key(topic Topic, event Event) int64 {
	// Partition by the key of the consuming stage's state, so that a single worker owns each entry.
	switch topic {
	case Sales:
		return event.Item
	case Charges:
		return event.Customer
	default:
		return event.Order
	}
}

// A Worker runs one stage for one partition.
type Worker struct {
	stage     Stage
	authorize Authorizer
	state     map[int64]int64 // The committed sum of each item or customer, or the state of each order.
}

// NewWorker takes over a partition. changelog has its remaining records, oldest first.
func NewWorker(stage Stage, changelog []Change, authorize Authorizer) *Worker {
	w := &Worker{stage: stage, authorize: authorize, state: map[int64]int64{}}
	w.apply(changelog)
	return w
}

// Poll fetches once, then processes and commits everything it fetched, which may be nothing. It passes
// ctx to the client, and returns the client's first error. It is safe to call authorize again after a
// failed commit.
//
// The tests read each sum from the latest changelog record whose key is the item or customer ID, and
// such records must all be in one partition.
func (w *Worker) Poll(ctx context.Context, client Client) error {
	records, err := client.Fetch(ctx)
	if err != nil || len(records) == 0 {
		return err
	}

	b := batch{committed: w.state, pending: map[int64]int64{}}
	for _, record := range records {
		w.process(&b, record.Event)
		b.tx.Offset = record.Offset + 1
	}

	// The outputs, the state changes and the offset commit atomically, so each event takes effect once.
	if err := client.Commit(ctx, b.tx); err != nil {
		return err
	}

	// Update memory only now. After an abort, the same records are fetched again and would count twice.
	w.apply(b.tx.Changes)
	return nil
}

func (w *Worker) apply(changes []Change) {
	for _, change := range changes {
		w.state[change.Key] = change.Value
	}
}

func (w *Worker) process(b *batch, event Event) {
	sign := int64(1)
	if event.Canceled {
		sign = -1
	}

	switch w.stage {
	case Stock:
		b.add(event.Item, sign*event.Quantity)
	case Totals:
		b.add(event.Customer, sign*event.Cents)
	case Payment:
		w.processPayment(b, event)
	}
}

// processPayment ignores a repeated placement of a paid order, and the cancellation of an unpaid one.
func (w *Worker) processPayment(b *batch, event Event) {
	paid := b.get(event.Order) == orderPaid
	switch {
	case event.Canceled && paid:
		b.set(event.Order, orderUnpaid)
		b.produce(event, Sales, Charges)
	case !event.Canceled && !paid:
		if !w.approved(event) {
			// Dead-letter the event, so that it doesn't block the rest of the partition.
			b.produce(event, Dead)
			return
		}

		b.set(event.Order, orderPaid)
		b.produce(event, Sales, Charges)
	}
}

func (w *Worker) approved(event Event) bool {
	for range maxAuthorizeAttempts {
		if w.authorize(event) {
			return true
		}
	}
	return false
}

// A batch keeps uncommitted changes separate from the worker's state.
type batch struct {
	committed, pending map[int64]int64
	tx                 Transaction
}

// get also sees the changes of earlier events in the same batch.
func (b *batch) get(key int64) int64 {
	if value, ok := b.pending[key]; ok {
		return value
	}
	return b.committed[key]
}

// set logs the whole value instead of a delta, because compaction keeps only a key's latest record.
func (b *batch) set(key, value int64) {
	b.pending[key] = value
	b.tx.Changes = append(b.tx.Changes, Change{Key: key, Value: value})
}

func (b *batch) add(key, delta int64) {
	b.set(key, b.get(key)+delta)
}

func (b *batch) produce(event Event, topics ...Topic) {
	for _, topic := range topics {
		b.tx.Outputs = append(b.tx.Outputs, Output{Topic: topic, Event: event})
	}
}
