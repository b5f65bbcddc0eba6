package account_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	. "exercises/08_message_brokers/event_sourced_account/go"
	"kit/check"
)

var (
	statuses = []Status{StatusNew, StatusActive, StatusFrozen, StatusClosed}
	errDown  = errors.New("the connection was lost")
)

var actions = []struct {
	action    Action
	kind      Kind
	allowed   []Status
	hasAmount bool
}{
	{Open, Opened, statuses[:1], false},
	{Deposit, Deposited, statuses[1:3], true},
	{TransferIn, Received, statuses[1:3], true},
	{Withdraw, Withdrew, statuses[1:2], true},
	{TransferOut, Sent, statuses[1:2], true},
	{Freeze, Froze, statuses[1:2], false},
	{Close, Closed, statuses[1:2], false},
}

func TestApplyDoesNoValidation(t *testing.T) {
	for _, status := range statuses {
		before := Account{Status: status, Balance: 30}
		expect := func(event Event, status Status, balance int64) {
			check.Equal(t, fmt.Sprintf("%+v.Apply(%v)", before, event), before.Apply(event),
				Account{Status: status, Balance: balance})
		}
		for i, kind := range []Kind{Opened, Froze, Closed} {
			expect(Event{Kind: kind}, statuses[i+1], 30)
		}
		for _, amount := range []int64{7, 31, 0, -5, 1<<53 + 1} {
			for _, kind := range []Kind{Deposited, Received} {
				expect(Event{Kind: kind, Amount: amount}, status, 30+amount)
			}
			for _, kind := range []Kind{Withdrew, Sent, FeeCharged} {
				expect(Event{Kind: kind, Amount: amount}, status, 30-amount)
			}
		}
	}
}

// decideAll tries every action in every status.
func decideAll(t *testing.T, balance int64, amounts ...int64) {
	for _, status := range statuses {
		for _, a := range actions {
			for _, amount := range amounts {
				outgoing := a.action == Withdraw || a.action == TransferOut
				if !a.hasAmount {
					amount = 0
				} else if !outgoing {
					amount = min(amount, 1<<60)
				}
				events, available := []Event{{Kind: a.kind, Amount: amount}}, balance
				if a.action == TransferOut {
					events, available = append(events, Event{Kind: FeeCharged, Amount: Fee}), balance-Fee
				}
				var expected error
				switch {
				case !slices.Contains(a.allowed, status):
					expected = ErrWrongStatus
				case a.hasAmount && amount <= 0:
					expected = ErrBadAmount
				case outgoing && amount > available:
					expected = ErrInsufficientFunds
				case a.action == Close && balance != 0:
					expected = ErrBalanceNotZero
				}
				account, command := Account{Status: status, Balance: balance}, Command{Action: a.action, Amount: amount}
				what := fmt.Sprintf("%+v.Decide(%v)", account, command)
				actual, err := account.Decide(command)
				check.ErrorIs(t, what, err, expected)
				if err == nil {
					check.Equal(t, what, actual, events)
				}
			}
		}
	}
}

func TestEachCommandNeedsItsStatus(t *testing.T) { decideAll(t, 100, 25) }

func TestAmountsMustBePositive(t *testing.T) { decideAll(t, 100, 1, 0, -1, math.MinInt64) }

func TestTheBalanceCoversTheAmountAndTheFee(t *testing.T) {
	for _, balance := range []int64{30, Fee, 1, 0, -1, -30, 1 << 32, 1 << 55} {
		decideAll(t, balance, 0, 1, balance-Fee, balance-Fee+1, balance, balance+1, math.MaxInt64-Fee, math.MaxInt64)
	}
}

// An attempt says what goes wrong between one Load and the next.
type attempt struct {
	loadErr, appendErr error
	rival              *Record // Another writer appends this right after the Load.
}

type stream struct {
	t        *testing.T
	records  []Record
	attempts []attempt
	current  attempt
	calls    []string
}

func (s *stream) call(ctx context.Context, name string) {
	check.Equal(s.t, "whether Handle passes its context to "+name, ctx.Value(s) != nil && ctx.Done() != nil, true)
	s.calls = append(s.calls, name)
	check.AtMost(s.t, "the calls to the stream for one command", len(s.calls), 20)
}

func (s *stream) Load(ctx context.Context) ([]Record, error) {
	s.call(ctx, "Load")
	if s.current = (attempt{}); len(s.attempts) > 0 {
		s.current, s.attempts = s.attempts[0], s.attempts[1:]
	}
	if s.current.loadErr != nil {
		return nil, s.current.loadErr
	}
	loaded := slices.Clone(s.records)
	if s.current.rival != nil {
		s.records = append(s.records, *s.current.rival)
	}
	return loaded, nil
}

func (s *stream) Append(ctx context.Context, version int, id string, events []Event) error {
	s.call(ctx, "Append")
	if s.current.appendErr != nil {
		return s.current.appendErr
	}
	if version != len(s.records) {
		return fmt.Errorf("version %d: %w", version, ErrConflict)
	}
	for _, event := range events {
		s.records = append(s.records, Record{CommandID: id, Event: event})
	}
	return nil
}

func record(id string, kind Kind, amount int64) Record {
	return Record{CommandID: id, Event: Event{Kind: kind, Amount: amount}}
}

func rival(id string, kind Kind, amount int64) attempt {
	r := record(id, kind, amount)
	return attempt{rival: &r}
}

// funded returns the stream of an account with a balance of 30, which was overdrawn under older rules.
func funded(t *testing.T, attempts ...attempt) *stream {
	return &stream{t: t, attempts: attempts, records: []Record{
		record("open", Opened, 0), record("old", Sent, 5), record("old", FeeCharged, 3),
		record("pay", Deposited, 38),
	}}
}

// handle checks the error, the calls, and that the returned account matches the stream.
func (s *stream) handle(when, id string, action Action, amount int64, calls string, expected error) Account {
	command := Command{Action: action, Amount: amount}
	what := fmt.Sprintf("Handle(%q, %v) %s", id, command, when)
	defer check.ReportPanic(s.t, what)
	s.calls = nil
	actual, err := Handle(context.WithValue(s.t.Context(), s, true), s, id, command)
	check.ErrorIs(s.t, what, err, expected)
	check.Equal(s.t, "the calls made by "+what, s.calls, strings.Fields(calls))
	var account Account
	for _, r := range s.records {
		account = account.Apply(r.Event)
	}
	if err == nil {
		check.Equal(s.t, what, actual, account)
	}
	return account
}

func TestHandleAppendsAllEventsAtOnce(t *testing.T) {
	s := funded(t)
	s.handle("with a balance of 30", "a", TransferOut, 15, "Load Append", nil)
	check.Equal(t, "the new records", s.records[4:],
		[]Record{record("a", Sent, 15), record("a", FeeCharged, Fee)})
}

func TestARetriedCommandIsNotAppliedAgain(t *testing.T) {
	s, ids := funded(t), append(check.SimilarNames("pay"), "")
	for i := range 300 {
		ids = append(ids, strconv.Itoa(i))
	}
	for _, id := range ids {
		s.handle("with a new ID", id, Deposit, 1, "Load Append", nil)
	}
	for _, id := range ids {
		s.handle("for the second time, after other commands", id, Deposit, 1, "Load", nil)
	}
	s.handle("for the second time", "open", Open, 0, "Load", nil)
}

func TestAConflictLeadsToANewDecision(t *testing.T) {
	const when, calls = "with a balance of 30, while another writer ", "Load Append Load"
	funded(t, rival("b", Withdrew, 25)).handle(when+"withdraws 25", "a", Withdraw, 25, calls,
		ErrInsufficientFunds)
	funded(t, rival("b", Froze, 0)).handle(when+"freezes the account", "a", Withdraw, 25, calls, ErrWrongStatus)
	funded(t, rival("a", Withdrew, 25)).handle(when+"handles the same command", "a", Withdraw, 25, calls, nil)
	s := funded(t, rival("b", Withdrew, 5))
	s.handle(when+"withdraws 5", "a", Withdraw, 25, calls+" Append", nil)
	check.Equal(t, "the new records after a conflict", s.records[5:], []Record{record("a", Withdrew, 25)})
}

func TestGivesUpAfterTheThirdConflict(t *testing.T) {
	b, calls := rival("b", Deposited, 1), strings.Repeat("Load Append ", 3)
	funded(t, b, b).handle("with two conflicts", "a", Deposit, 5, calls, nil)
	funded(t, b, b, b).handle("with three conflicts", "a", Deposit, 5, calls, ErrConflict)
	funded(t, b, rival("a", Deposited, 5)).handle("if the second conflict is with the same command",
		"a", Deposit, 5, "Load Append Load Append Load", nil)
}

func TestOtherErrorsAreNotRetried(t *testing.T) {
	for conflicts := range 3 {
		for _, err := range []error{errDown, context.DeadlineExceeded} {
			before := slices.Repeat([]attempt{rival("b", Deposited, 1)}, conflicts)
			when, calls := fmt.Sprint(" fails in attempt ", conflicts+1), strings.Repeat("Load Append ", conflicts)
			s := funded(t, append(before, attempt{loadErr: err})...)
			s.handle("if Load"+when, "a", Deposit, 5, calls+"Load", err)
			s = funded(t, append(before, attempt{appendErr: err})...)
			s.handle("if Append"+when, "a", Deposit, 5, calls+"Load Append", err)
		}
	}
}

func TestHandleAgreesWithDecideOnRandomCommands(t *testing.T) {
	for rng, size := range check.Cases(300, 40) {
		s := &stream{t: t}
		var account Account
		var records []Record
		for range size {
			id, a := strconv.Itoa(rng.IntN(size)), check.Pick(rng, actions...)
			command := Command{Action: a.action}
			if a.hasAmount {
				command.Amount = check.Pick(rng, 0, 5, 40, account.Balance)
			}
			events, err := account.Decide(command)
			when, calls := fmt.Sprintf("on %+v", account), "Load"
			if slices.ContainsFunc(records, func(r Record) bool { return r.CommandID == id }) {
				when, err = when+", with an ID that is in the stream", nil
			} else if err == nil {
				calls += " Append"
				for _, event := range events {
					records = append(records, Record{CommandID: id, Event: event})
				}
			}
			account = s.handle(when, id, command.Action, command.Amount, calls, err)
			check.Equal(t, fmt.Sprintf("the stream after %v %s", command, when), s.records, records)
		}
	}
}
