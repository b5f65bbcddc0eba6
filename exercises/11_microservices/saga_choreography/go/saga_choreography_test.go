package saga_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	. "exercises/11_microservices/saga_choreography/go"
	"kit/check"
)

const stock = 5

var (
	names      = []string{"Payments", "Inventory", "Orders", "Shipping"}
	errDown    = errors.New("the connection was lost")
	operations = []string{"Begin", "MarkProcessed", "Load", "Save", "Publish", "Commit", "the response to Commit"}
)

func TestPaymentsChargesAndRefunds(t *testing.T) {
	play(t, "Payments", placed(1, Limit, 2), placed(2, Limit+1, 1), tipped(1, Limit+1),
		plain(2, Canceled), plain(1, Canceled), plain(1, Canceled), tipped(1, 5))
}

func TestInventoryReservesAndReleases(t *testing.T) {
	play(t, "Inventory", paid(1, 2), paid(2, 4), paid(3, 3), plain(2, Canceled), plain(1, Canceled),
		plain(1, Canceled))
	check.Equal(t, "NewInventory(70).Stock", NewInventory(70).Stock, 70)
}

func TestACancellationIsRemembered(t *testing.T) {
	for _, name := range names[:2] {
		order := []Message{placed(0, 30, 1), paid(0, 1)}
		cancel := []Message{plain(0, Canceled)}
		play(t, name, slices.Concat(cancel, order, order)...)
		play(t, name, slices.Concat(order, cancel, order)...)
		for other := range int64(1100) {
			cancel = append(cancel, plain(other+1, Canceled))
		}
		play(t, name, slices.Concat(cancel, order)...)
	}
}

func TestAnOrderIsDecidedOnce(t *testing.T) {
	kinds := []Kind{Reserved, Declined, OutOfStock, CancelRequested}
	for _, first := range kinds {
		for _, second := range kinds {
			play(t, "Orders", plain(1, first), placed(1, 30, 1), plain(1, second), plain(2, second))
		}
	}
}

func TestServicesMatchTheModelOnRandomEvents(t *testing.T) {
	for rng, size := range check.Cases(200, 4) {
		var messages []Message
		for _, order := range []int64{0, 1, 1<<32 + 1, 7}[:size] {
			quantity := check.Pick[int64](rng, 1, 2, 3, stock, stock+1, 1<<32+1)
			messages = append(messages, placed(order, check.Pick[int64](rng, 1, 30, Limit, Limit+1, 1<<32+1), quantity),
				paid(order, quantity), tipped(order, 5), tipped(order, check.Pick[int64](rng, 5, 1<<53)))
			for _, kind := range []Kind{
				CancelRequested, Declined, Refunded, Reserved, OutOfStock, Released, Confirmed, Canceled, Shipped,
			} {
				messages = append(messages, plain(order, kind))
			}
		}
		rng.Shuffle(len(messages), func(i, j int) { messages[i], messages[j] = messages[j], messages[i] })
		for _, name := range names {
			play(t, name, messages...)
		}
	}
}

// tables are a database's contents. A service is stored as the events that it has handled.
type tables struct {
	Inbox           []int64
	Handled, Outbox []Message
}

type database struct {
	tables
	t       *testing.T
	name    string
	failAt  string
	err     error
	open    int
	commits int
}

type transaction struct {
	tables
	db    *database
	ended bool
}

type recorder struct {
	Service
	handled []Message
}

func (r *recorder) Handle(order int64, event Event) (Event, bool) {
	r.handled = append(r.handled, Message{Order: order, Event: event})
	return r.Service.Handle(order, event)
}

func (db *database) restore(handled []Message) *recorder {
	r := &recorder{Service: newService(db.name)}
	for _, message := range handled {
		r.Handle(message.Order, message.Event)
	}
	return r
}

func (db *database) call(operation string) error {
	if operation != db.failAt {
		return nil
	}
	db.failAt, db.err = "", errDown
	return db.err
}

func (db *database) Begin(ctx context.Context) (Tx, error) {
	check.Equal(db.t, "whether Consume passes its context to Begin", ctx.Value(db) != nil && ctx.Done() != nil, true)
	if err := db.call("Begin"); err != nil {
		return nil, err
	}
	db.open++
	return &transaction{tables: tables{slices.Clone(db.Inbox), db.Handled, slices.Clone(db.Outbox)}, db: db}, nil
}

// do runs one operation, unless it is the one that fails.
func (tx *transaction) do(operation string, effect func()) error {
	if tx.ended {
		check.Fail(tx.db.t, operation, "an open transaction", "the transaction has already ended")
	}
	err := tx.db.call(operation)
	if err == nil {
		effect()
	}
	return err
}

func (tx *transaction) MarkProcessed(id int64) (isNew bool, err error) {
	err = tx.do("MarkProcessed", func() {
		if isNew = !slices.Contains(tx.Inbox, id); isNew {
			tx.Inbox = append(tx.Inbox, id)
		}
	})
	return isNew, err
}

func (tx *transaction) Load() (service Service, err error) {
	err = tx.do("Load", func() { service = tx.db.restore(tx.Handled) })
	return service, err
}

func (tx *transaction) Save(service Service) error {
	return tx.do("Save", func() { tx.Handled = service.(*recorder).handled })
}

func (tx *transaction) Publish(message Message) error {
	return tx.do("Publish", func() { tx.Outbox = append(tx.Outbox, message) })
}

func (tx *transaction) Commit() error {
	defer tx.Rollback()
	err := tx.do("Commit", func() {
		if db := tx.db; len(tx.Inbox) > len(db.Inbox) || len(tx.Handled) > len(db.Handled) ||
			len(tx.Outbox) > len(db.Outbox) {
			db.tables, db.commits = tx.tables, db.commits+1
		}
	})
	return cmp.Or(err, tx.db.call("the response to Commit"))
}

func (tx *transaction) Rollback() {
	if !tx.ended {
		tx.ended, tx.db.open = true, tx.db.open-1
	}
}

func (db *database) consume(id int64, message Message, failAt string) error {
	what := fmt.Sprintf("Consume of %s by %s", message.Event.Kind, db.name)
	if slices.Contains(db.Inbox, id) {
		what += ", as a duplicate"
	}
	if failAt != "" {
		what += ", with a failure in " + failAt
	}
	defer check.ReportPanic(db.t, what)
	db.failAt, db.err, db.commits = failAt, nil, 0
	err := Consume(context.WithValue(db.t.Context(), db, true), db, id, message)
	check.ErrorIs(db.t, what, err, db.err)
	check.Equal(db.t, "the open transactions after "+what, db.open, 0)
	check.AtMost(db.t, "the transactions that write during "+what, db.commits, 1)
	return err
}

func TestConsumeNamesTheCause(t *testing.T) {
	for _, id := range []int64{7, 0, 1<<53 + 1} {
		for _, correlation := range []int64{40, 0} {
			db, incoming, outgoing := &database{t: t, name: "Payments"}, placed(3, 30, 2), paid(3, 2)
			incoming.Correlation, incoming.Causation = correlation, 99
			outgoing.Correlation, outgoing.Causation = correlation, id
			db.consume(id, incoming, "")
			check.Equal(t, fmt.Sprintf("the outbox after message %d, %+v", id, incoming), db.Outbox,
				[]Message{outgoing})
		}
	}
}

func TestConsumeSkipsDuplicatesByID(t *testing.T) {
	db, ids := &database{t: t, name: "Payments"}, []int64{1, 1, 0, 1<<32 + 1, 0, 1}
	for _, id := range ids {
		db.consume(id, tipped(3, 5), "")
	}
	check.Equal(t, fmt.Sprint("the database after identical tips with the IDs ", ids), db.tables,
		tables{Inbox: ids[1:4], Handled: slices.Repeat([]Message{tipped(3, 5)}, 3)})
}

func TestConsumeIsAtomic(t *testing.T) {
	for _, operation := range operations {
		db, messages := &database{t: t, name: "Payments"}, []Message{placed(3, 30, 2), tipped(3, 5)}
		for id, message := range messages {
			db.consume(int64(id), message, operation)
			db.consume(int64(id), message, "")
		}
		check.Equal(t, "the database after two messages fail in "+operation+" and are redelivered",
			db.tables, tables{[]int64{0, 1}, messages, []Message{paid(3, 2)}})
	}
}

func TestConsumersAgreeOnceTheBusIsIdle(t *testing.T) {
	type delivery struct {
		db *database
		id int
	}
	for rng, size := range check.Cases(100, 5) {
		var databases []*database
		for _, name := range names {
			databases = append(databases, &database{t: t, name: name})
		}
		var log, orders []Message
		var pending []delivery
		publish := func(messages ...Message) {
			for _, message := range messages {
				for _, db := range databases {
					pending = append(pending, delivery{db, len(log)})
				}
				log = append(log, message)
			}
			check.AtMost(t, "the messages for up to 5 orders", len(log), 100)
		}
		for order := range int64(size) {
			orders = append(orders, placed(order, check.Pick[int64](rng, 30, 500, Limit+1), 1+rng.Int64N(4)))
			if publish(orders[order], tipped(order, 1)); rng.IntN(3) == 0 {
				publish(plain(order, CancelRequested))
			}
		}
		for len(pending) > 0 {
			i := rng.IntN(len(pending))
			d, before := pending[i], len(pending[i].db.Outbox)
			failAt := check.Pick(rng, "", "", check.Pick(rng, operations...))
			if d.db.consume(int64(d.id), log[d.id], failAt) == nil && rng.IntN(4) > 0 {
				pending = slices.Delete(pending, i, i+1)
			}
			publish(d.db.Outbox[before:]...)
		}

		balance, left, decisions := int64(size), int64(stock), databases[2].Outbox
		var parcels []int64
		check.Equal(t, fmt.Sprintf("the decisions for %d orders", size), len(decisions), size)
		for _, decision := range decisions {
			if order := orders[decision.Order]; decision.Event.Kind == Confirmed {
				balance, left = balance+order.Event.Cents, left-order.Event.Quantity
				parcels = append(parcels, order.Order)
			}
		}
		service := func(i int) Service { return databases[i].restore(databases[i].Handled).Service }
		check.Equal(t, "Balance, compared with the tips and confirmed orders",
			service(0).(*Payments).Balance, balance)
		check.Equal(t, "Stock, compared with the confirmed orders", service(1).(*Inventory).Stock, left)
		check.AnyOrder(t, "Parcels, compared with the confirmed orders", service(3).(*Shipping).Parcels, parcels)
	}
}

func newService(name string) Service {
	switch name {
	case "Payments":
		return NewPayments()
	case "Inventory":
		return NewInventory(stock)
	case "Orders":
		return NewOrders()
	default:
		return &Shipping{}
	}
}

func plain(order int64, kind Kind) Message { return Message{Order: order, Event: Event{Kind: kind}} }

func placed(order, cents, quantity int64) Message {
	return Message{Order: order, Event: Event{Kind: Placed, Cents: cents, Quantity: quantity}}
}

func tipped(order, cents int64) Message {
	return Message{Order: order, Event: Event{Kind: Tipped, Cents: cents}}
}

func paid(order, quantity int64) Message {
	return Message{Order: order, Event: Event{Kind: Paid, Quantity: quantity}}
}

func published(event Event, ok bool) string {
	if !ok {
		return "publishes nothing"
	}
	return fmt.Sprintf("publishes %s with %d cents and a quantity of %d", event.Kind, event.Cents, event.Quantity)
}

// play compares one service with a model.
func play(t *testing.T, name string, messages ...Message) {
	service, held, over := newService(name), map[int64]int64{}, map[int64]bool{}
	var total int64
	var parcels []int64
	var history check.History
	history.Add("a new %s %s", name, check.Show(service))
	defer history.ReportPanic(t)
	for _, message := range messages {
		order, event := message.Order, message.Event
		var expected Event
		switch name + " " + string(event.Kind) {
		case "Payments Placed":
			if !over[order] && event.Cents > Limit {
				expected.Kind = Declined
			} else if !over[order] {
				expected, held[order], total = paid(order, event.Quantity).Event, event.Cents, total+event.Cents
			}
		case "Payments Tipped":
			total += event.Cents
		case "Inventory Paid":
			if !over[order] && event.Quantity > stock-total {
				expected.Kind = OutOfStock
			} else if !over[order] {
				expected.Kind, held[order], total = Reserved, event.Quantity, total+event.Quantity
			}
		case "Payments Canceled", "Inventory Canceled":
			if held[order] > 0 {
				expected.Kind = map[string]Kind{"Payments": Refunded, "Inventory": Released}[name]
			}
			total, held[order], over[order] = total-held[order], 0, true
		case "Orders Reserved":
			if !over[order] {
				expected.Kind, over[order] = Confirmed, true
			}
		case "Orders Declined", "Orders OutOfStock", "Orders CancelRequested":
			if !over[order] {
				expected.Kind, over[order] = Canceled, true
			}
		case "Shipping Confirmed":
			expected.Kind, parcels = Shipped, append(parcels, order)
		}
		what := history.Add("Handle(%d, %v)", order, event)
		check.Equal(t, what, published(service.Handle(order, event)), published(expected, expected.Kind != ""))
		switch s := service.(type) {
		case *Payments:
			check.Equal(t, "Balance after "+what, s.Balance, total)
		case *Inventory:
			check.Equal(t, "Stock after "+what, s.Stock, stock-total)
		case *Shipping:
			check.Equal(t, "Parcels after "+what, s.Parcels, parcels)
		}
	}
}
