package pipeline_test

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	. "exercises/08_message_brokers/kafka_order_pipeline/go"
	"kit/check"
)

var (
	stages = []Stage{Payment, Stock, Totals}
	inputs = map[Stage]Topic{Payment: Orders, Stock: Sales, Totals: Charges}

	errFetch      = errors.New("the broker is unreachable")
	errFencedLate = fmt.Errorf("after committing: %w", ErrFenced)
	errAborted    = fmt.Errorf("committing: %w", ErrAborted)
)

func TestCleanupPoliciesLoseNoData(t *testing.T) {
	for _, topic := range []Topic{Orders, Sales, Charges, Dead} {
		partitionCount(t, topic)
		if Configure(topic).Compact {
			check.Fail(t, fmt.Sprintf("two unread events with one key in %q", topic), "both are kept", "one is lost")
		}
	}
	for _, stage := range stages {
		topic := Topic(stage + "-changelog")
		check.Equal(t, fmt.Sprintf("the partitions of %q", topic), partitionCount(t, topic),
			partitionCount(t, inputs[stage]))
		if !Configure(topic).Compact {
			check.Fail(t, fmt.Sprintf("old state in %q", topic), "it is kept", "it expires")
		}
	}
}

func TestKeysSpreadTheLoadAndKeepOrdersTogether(t *testing.T) {
	const orders = 2000
	c := newCluster(t, rand.New(rand.NewPCG(1, 0)))
	for _, topic := range []Topic{Orders, Sales, Charges} {
		for id := range int64(orders) {
			event := Event{Order: id, Customer: c.rng.Int64N(900), Item: c.rng.Int64N(900), Quantity: 1, Cents: 30}
			if id%5 < 2 {
				event.Seller = id
			}
			check.Equal(t, fmt.Sprintf("the key of a cancellation in %q, compared with its order's", topic),
				Key(topic, canceled(event)), Key(topic, event))
			c.produce(topic, event)
		}
		for _, p := range c.topics[topic] {
			check.AtMost(t, fmt.Sprintf("one partition's share of 2,000 events in %q", topic),
				len(p.records), 2*orders/len(c.topics[topic]))
		}
	}
}

func TestStockAndTotalsKeepRunningSums(t *testing.T) {
	const story = "customer 2 orders 4 of item 3 for 30 cents and 6 for 70, then cancels the first order"
	first := Event{Order: 1, Customer: 2, Item: 3, Quantity: 4, Cents: 30}
	second := Event{Order: 2, Customer: 2, Item: 3, Quantity: 6, Cents: 70}

	checkSum := func(stage Stage, key, expected int64) {
		c := newCluster(t, rand.New(rand.NewPCG(1, 0)))
		for _, event := range []Event{first, second, canceled(first)} {
			c.produce(inputs[stage], event)
		}

		var sums []int64
		for _, p := range c.topics[inputs[stage]] {
			// A fetch may return only one of the three events.
			for range 3 {
				p.poll(stage)
			}
			for _, change := range slices.Backward(p.changelog) {
				if change.Key == key {
					sums = append(sums, change.Value)
					break
				}
			}
		}
		what := fmt.Sprintf("the sums for ID %d in the %s stage's changelog after %s", key, stage, story)
		check.Equal(t, what, sums, []int64{expected})
	}
	checkSum(Stock, 3, 6)
	checkSum(Totals, 2, 70)
}

func TestAnOrderIsPaidOnceUntilItIsCanceled(t *testing.T) {
	for _, order := range []Event{{Order: 1, Customer: 2, Item: 3, Quantity: 4, Cents: 30}, {Quantity: 1}} {
		runInManyBatchSizes(t, order)
		runInManyBatchSizes(t, order, order, canceled(order))
		runInManyBatchSizes(t, canceled(order), order, canceled(order), canceled(order), order)
	}
}

func TestThreeDeclinesMakeADeadLetter(t *testing.T) {
	for _, declines := range []int64{1, 2, 3, 9} {
		order := Event{Order: 1, Quantity: 1, Cents: 30 + declines}
		runInManyBatchSizes(t, order, canceled(order), order)
	}
}

func TestResultsAreCorrectWithoutFaults(t *testing.T) {
	runRandomOrders(t, false)
	order := Event{Quantity: 1, Cents: 30}
	runInManyBatchSizes(t, slices.Repeat([]Event{order, canceled(order)}, 150)...)
}

func TestSurvivesAbortsAndFailedFetches(t *testing.T) {
	runRandomOrders(t, false, errAborted, errFetch)
}

func TestSurvivesFencing(t *testing.T) { runRandomOrders(t, false, ErrFenced, errFencedLate) }

func TestSurvivesCompactionAndEveryFault(t *testing.T) {
	runRandomOrders(t, true, ErrAborted, errFetch, ErrFenced, errFencedLate)
}

// A cluster is an in-memory Kafka, along with the bank.
type cluster struct {
	t       *testing.T
	ctx     context.Context
	rng     *rand.Rand
	topics  map[Topic][]*partition
	faults  []error
	compact bool
	// attempts counts each order's authorizations, not including those of failed transactions.
	attempts map[int64]int
}

// A partition is also its worker's Client.
type partition struct {
	*cluster
	records   []Record
	changelog []Change
	committed int64
	worker    *Worker

	// The rest describes the current poll.
	fetches int
	end     int64
	err     error
	pending map[int64]int
}

// approves is the bank's decision. It declines an order Cents%10 times before each approval.
func approves(event Event, attempt int) bool { return attempt%int(event.Cents%10+1) == 0 }

func partitionCount(t *testing.T, topic Topic) int {
	count := Configure(topic).Partitions
	if count < 4 || count > 16 {
		check.Fail(t, fmt.Sprintf("the partitions of %q", topic), "4 to 16", fmt.Sprint(count))
	}
	return count
}

func newCluster(t *testing.T, rng *rand.Rand) *cluster {
	c := &cluster{t: t, rng: rng, topics: map[Topic][]*partition{}, attempts: map[int64]int{}}
	c.ctx = context.WithValue(t.Context(), c, true)
	for _, topic := range []Topic{Orders, Sales, Charges, Dead} {
		for range partitionCount(t, topic) {
			c.topics[topic] = append(c.topics[topic], &partition{cluster: c})
		}
	}
	return c
}

func (c *cluster) produce(topic Topic, event Event) {
	hash := sha256.Sum256(fmt.Append(nil, Key(topic, event)))
	p := c.topics[topic][int(hash[0])%len(c.topics[topic])]
	offset := int64(0)
	if len(p.records) > 0 {
		offset = p.records[len(p.records)-1].Offset + check.Pick[int64](c.rng, 1, 1, 3, 1<<32)
	}
	p.records = append(p.records, Record{Offset: offset, Event: event})
}

func (p *partition) unread() []Record {
	return slices.DeleteFunc(slices.Clone(p.records), func(r Record) bool { return r.Offset < p.committed })
}

// fault starts a call to the client, and sometimes returns an error to inject.
func (p *partition) fault(ctx context.Context) error {
	check.Equal(p.t, "whether Poll passes its context to the client",
		ctx.Value(p.cluster) != nil && ctx.Done() != nil, true)
	if p.err != nil {
		check.Fail(p.t, "Poll after "+check.Show(p.err), "it returns the error", "it calls the client again")
	}
	if len(p.faults) == 0 || p.rng.IntN(3) > 0 {
		return nil
	}
	return check.Pick(p.rng, p.faults...)
}

func (p *partition) Fetch(ctx context.Context) ([]Record, error) {
	p.fetches++
	check.AtMost(p.t, "the Fetch calls in one Poll", p.fetches, 1)
	if p.fault(ctx) == errFetch {
		p.err = errFetch
		return nil, p.err
	}
	records := p.unread()
	records = records[:min(len(records), check.Pick(p.rng, 1, 2, 3, 1000))]
	if len(records) > 0 {
		p.end = records[len(records)-1].Offset + 1
	}
	return records, nil
}

func (p *partition) Commit(ctx context.Context, tx Transaction) error {
	if err := p.fault(ctx); err != errFetch {
		p.err = err
	}
	if p.err == nil || p.err == errFencedLate {
		for _, output := range tx.Outputs {
			if !slices.Contains(p.topics[Orders], p) || output.Topic == Orders || p.topics[output.Topic] == nil {
				check.Fail(p.t, "a worker's outputs", "only those in the diagram", check.Show(output))
			}
			p.produce(output.Topic, output.Event)
		}
		p.changelog, p.committed = append(p.changelog, tx.Changes...), tx.Offset
		maps.Copy(p.attempts, p.pending)
	}
	return p.err
}

func (p *partition) authorize(event Event) bool {
	p.pending[event.Order] = max(p.pending[event.Order], p.attempts[event.Order]) + 1
	return approves(event, p.pending[event.Order])
}

func (p *partition) poll(stage Stage) {
	if p.compact {
		var kept []Change
		for _, change := range p.changelog {
			kept = append(slices.DeleteFunc(kept, func(old Change) bool { return old.Key == change.Key }), change)
		}
		p.changelog = kept
	}
	p.fetches, p.end, p.err, p.pending = 0, p.committed, nil, map[int64]int{}
	if p.worker == nil {
		p.worker = NewWorker(stage, slices.Clone(p.changelog), p.authorize)
	}
	what := fmt.Sprintf("Poll in the %s stage", stage)
	if len(p.unread()) == 0 {
		what += " with nothing to fetch"
	}
	defer check.ReportPanic(p.t, what)
	err := p.worker.Poll(p.ctx, p)
	check.ErrorIs(p.t, what, err, p.err)
	check.Equal(p.t, "the Fetch calls in one Poll", p.fetches, 1)
	if err == nil {
		check.Equal(p.t, "the committed offset after "+what, p.committed, p.end)
	} else if errors.Is(err, ErrFenced) {
		p.worker = nil
	}
}

// run processes the events, and compares the outcome with processing them sequentially.
func (c *cluster) run(events ...Event) {
	for _, event := range events {
		c.produce(Orders, event)
	}
	for round, busy := 0, true; busy; round++ {
		check.AtMost(c.t, "the polls that a worker needs to catch up", round, 2000)
		busy = false
		for _, stage := range stages {
			for _, p := range c.topics[inputs[stage]] {
				busy = busy || len(p.unread()) > 0
				p.poll(stage)
			}
		}
	}

	var history check.History
	paid, attempts := map[int64]bool{}, map[int64]int{}
	outputs, sums := map[Topic][]Event{}, map[Stage]map[int64]int64{Stock: {}, Totals: {}}
	for _, event := range events {
		verb, sign := "place", int64(1)
		if event.Canceled {
			verb, sign = "cancel", -1
		}
		history.Add("%s order %d", verb, event.Order)
		if paid[event.Order] != event.Canceled {
			continue
		}
		ok := event.Canceled
		for try := 0; try < 3 && !ok; try++ {
			attempts[event.Order]++
			ok = approves(event, attempts[event.Order])
		}
		if !ok {
			outputs[Dead] = append(outputs[Dead], event)
			continue
		}
		paid[event.Order] = !event.Canceled
		outputs[Sales], outputs[Charges] = append(outputs[Sales], event), append(outputs[Charges], event)
		sums[Stock][event.Item] += sign * event.Quantity
		sums[Totals][event.Customer] += sign * event.Cents
	}
	when := history.Add("once the pipeline is idle")
	if len(c.faults) > 0 {
		when += "\nfaults:   some calls failed with " + check.Show(c.faults)
	}
	if c.compact {
		when += ", and the changelogs were compacted"
	}
	byOrder := func(a, b Event) int { return cmp.Compare(a.Order, b.Order) }
	for _, topic := range []Topic{Sales, Charges, Dead} {
		var actual []Event
		for _, p := range c.topics[topic] {
			for _, record := range p.records {
				actual = append(actual, record.Event)
			}
		}
		slices.SortStableFunc(actual, byOrder)
		slices.SortStableFunc(outputs[topic], byOrder)
		check.Equal(c.t, fmt.Sprintf("the events in %q %s", topic, when), actual, outputs[topic])
	}
	check.Equal(c.t, "the authorize calls for each order "+when, c.attempts, attempts)
	for _, stage := range stages[1:] {
		for _, key := range slices.Sorted(maps.Keys(sums[stage])) {
			what := fmt.Sprintf("the %s stage's sum for ID %d %s", stage, key, when)
			sum, owners := int64(0), map[*partition]bool{}
			for _, p := range c.topics[inputs[stage]] {
				for _, change := range p.changelog {
					if change.Key == key {
						sum, owners[p] = change.Value, true
					}
				}
			}
			check.AtMost(c.t, "the partitions that hold "+what, len(owners), 1)
			check.Equal(c.t, what, sum, sums[stage][key])
		}
	}
}

func canceled(event Event) Event {
	event.Canceled = true
	return event
}

func runInManyBatchSizes(t *testing.T, events ...Event) {
	for rng := range check.Cases(10, 1) {
		newCluster(t, rng).run(events...)
	}
}

func runRandomOrders(t *testing.T, compact bool, faults ...error) {
	ids := append([]int64{0, 1, 2, 1 << 53}, check.LargeIDs()...)
	for rng, size := range check.Cases(80, 60) {
		var orders, events []Event
		for _, id := range ids[:1+size/8] {
			orders = append(orders, Event{
				Order: id, Customer: check.Pick(rng, ids...), Seller: rng.Int64N(3), Item: check.Pick(rng, ids...),
				Quantity: 1 + rng.Int64N(5), Cents: check.Pick[int64](rng, 0, 30, 41, 52, 63, 1e16+1),
			})
		}
		for range size {
			event := check.Pick(rng, orders...)
			events = append(events, check.Pick(rng, event, event, canceled(event)))
		}
		c := newCluster(t, rng)
		c.compact, c.faults = compact, faults
		c.run(events...)
	}
}
