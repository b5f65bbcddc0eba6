// # Capstone: an exactly-once order pipeline on Kafka
//
// A marketplace authorizes payments, counts the units sold of each item, and totals each customer's
// spending. Design its topics and partition keys, and write its stream processing workers. Each input
// partition has one worker, and each stage has a changelog topic. The types are in `broker.go`.
//
// ```text
// "orders" --> payment --+--> "sales" ----> stock
//                        +--> "charges" --> totals
//                        +--> "dead"
// ```
//
// 1. A topic's cleanup can run at any time and must not lose unread events, dead letters or state.
// 2. No partition of "orders", "sales" or "charges" may receive more than twice the mean. One seller
//    accounts for 60% of the orders, while customers and items are evenly distributed.
// 3. The events for any one order must stay in sequence.
// 4. The payment stage ignores a placed order that is already paid, and the cancellation of one that isn't.
// 5. For any other placed order, it calls `authorize` until that returns true, at most three times.
// 6. On success, the order is paid, and the event goes to "sales" and "charges".
// 7. After three failures, the event goes to "dead", and the worker moves on with the order unpaid.
// 8. When a paid order is canceled, it is no longer paid, and the event also goes to "sales" and "charges".
// 9. The stock stage sums `Quantity` per item, and the totals stage sums `Cents` per customer, with
//    cancellations subtracted.
// 10. Each event must take effect exactly once, no matter which commits fail or when a worker is replaced.
//
// Any ID can be 0, and an order can cost 0 cents. An order that isn't paid can be placed again.
//
// Example: order 1 is placed for 30 cents, placed again, and then canceled. "charges" receives two events,
// and the customer's total goes to 30 and back to 0.
//
// How it's tested: your pipeline runs on an in-memory cluster with aborts, fenced workers and log
// compaction. The result must be the same as processing the events sequentially. The cluster is more
// forgiving than Kafka in that `Fetch` rewinds to the committed offset after an abort. A real consumer has
// to seek back itself.

package pipeline

import "context"

// Configure gives each topic 4 to 16 partitions. A changelog has as many as its stage's input.
func Configure(topic Topic) TopicConfig {
	panic("step 1: choose the partition count and the cleanup policy")
}

// Key returns an event's partition key, for any topic other than a changelog.
func Key(topic Topic, event Event) int64 {
	panic("step 2: decide which events must share a partition")
}

// A Worker runs one stage for one partition.
type Worker struct {
	// Add your fields here.
}

// NewWorker takes over a partition. changelog has its remaining records, oldest first.
func NewWorker(stage Stage, changelog []Change, authorize Authorizer) *Worker {
	panic("step 3: restore the state")
}

// Poll fetches once, then processes and commits everything it fetched, which may be nothing. It passes
// ctx to the client, and returns the client's first error. It is safe to call authorize again after a
// failed commit.
//
// The tests read each sum from the latest changelog record whose key is the item or customer ID, and
// such records must all be in one partition.
func (w *Worker) Poll(ctx context.Context, client Client) error {
	panic("step 4: fetch, process and commit")
}
