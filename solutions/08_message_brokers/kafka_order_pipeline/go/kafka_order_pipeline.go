package pipeline

import (
	"context"
	"strings"
)

// Configure gives each topic 4 to 16 partitions. A changelog has as many as its stage's input.
func Configure(topic Topic) TopicConfig {
	return TopicConfig{Partitions: 8, Compact: strings.HasSuffix(string(topic), "-changelog")}
}

// Key returns an event's partition key, for any topic other than a changelog.
func Key(topic Topic, event Event) int64 {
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
	state     map[int64]int64 // A sum, or 1 for a paid order.
}

// NewWorker takes over a partition. changelog has its remaining records, oldest first.
func NewWorker(stage Stage, changelog []Change, authorize Authorizer) *Worker {
	w := &Worker{stage, authorize, map[int64]int64{}}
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
	b := batch{committed: w.state, deltas: map[int64]int64{}}
	for _, record := range records {
		w.process(&b, record.Event)
		b.tx.Offset = record.Offset + 1
	}
	if err := client.Commit(ctx, b.tx); err != nil {
		return err
	}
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
		if paid := b.get(event.Order) == 1; paid != event.Canceled {
			return
		}
		if event.Canceled || w.approved(event) {
			b.add(event.Order, sign)
			b.tx.Outputs = append(b.tx.Outputs, Output{Sales, event}, Output{Charges, event})
		} else {
			b.tx.Outputs = append(b.tx.Outputs, Output{Dead, event})
		}
	}
}

func (w *Worker) approved(event Event) bool {
	for range 3 {
		if w.authorize(event) {
			return true
		}
	}
	return false
}

// A batch keeps uncommitted changes separate from the worker's state.
type batch struct {
	committed, deltas map[int64]int64
	tx                Transaction
}

func (b *batch) get(key int64) int64 { return b.committed[key] + b.deltas[key] }

func (b *batch) add(key, delta int64) {
	b.deltas[key] += delta
	b.tx.Changes = append(b.tx.Changes, Change{key, b.get(key)})
}
