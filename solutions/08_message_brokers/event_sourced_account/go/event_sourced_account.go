package account

import (
	"context"
	"errors"
)

const maxAttempts = 3

// eventKinds maps each action to the event that records it.
var eventKinds = map[Action]Kind{
	Open:        Opened,
	Deposit:     Deposited,
	Withdraw:    Withdrew,
	TransferIn:  Received,
	TransferOut: Sent,
	Freeze:      Froze,
	Close:       Closed,
}

// Apply returns the account after one event.
//
//   - Deposited and Received add their amount to the balance.
//   - Withdrew, Sent and FeeCharged subtract it.
//   - Opened, Froze and Closed change only the status, to StatusActive, StatusFrozen and StatusClosed.
func (a Account) Apply(event Event) Account {
	switch event.Kind {
	case Deposited, Received:
		a.Balance += event.Amount
	case Withdrew, Sent, FeeCharged:
		a.Balance -= event.Amount
	case Opened:
		a.Status = StatusActive
	case Froze:
		a.Status = StatusFrozen
	case Closed:
		a.Status = StatusClosed
	}
	return a
}

// Decide returns the event that corresponds to the command's action, with the same amount. TransferIn
// produces Received, and TransferOut produces Sent followed by Event{FeeCharged, Fee}.
//
//   - Open requires StatusNew.
//   - Deposit and TransferIn require StatusActive or StatusFrozen.
//   - All other actions require StatusActive.
func (a Account) Decide(command Command) ([]Event, error) {
	action := command.Action
	amount := command.Amount
	if !a.statusAllows(action) {
		return nil, ErrWrongStatus
	}

	incoming := action == Deposit || action == TransferIn
	outgoing := action == Withdraw || action == TransferOut
	switch {
	case (incoming || outgoing) && amount <= 0:
		return nil, ErrBadAmount
	case outgoing && amount > a.Balance:
		return nil, ErrInsufficientFunds
	case action == TransferOut && a.Balance-amount < Fee: // amount+Fee could overflow.
		return nil, ErrInsufficientFunds
	case action == Close && a.Balance != 0:
		return nil, ErrBalanceNotZero
	}

	events := []Event{{Kind: eventKinds[action], Amount: amount}}
	if action == TransferOut {
		events = append(events, Event{Kind: FeeCharged, Amount: Fee})
	}
	return events, nil
}

func (a Account) statusAllows(action Action) bool {
	switch action {
	case Open:
		return a.Status == StatusNew
	case Deposit, TransferIn:
		return a.Status == StatusActive || a.Status == StatusFrozen
	default:
		return a.Status == StatusActive
	}
}

// Handle loads the stream and handles the command, passing ctx to every call. It returns the account
// with all the loaded events and any new ones applied, without loading the stream again.
func Handle(ctx context.Context, stream Stream, commandID string, command Command) (Account, error) {
	// After a conflict, decide again, because the other writer may have spent the money or handled this
	// same command.
	for attempt := 1; ; attempt++ {
		account, err := handleOnce(ctx, stream, commandID, command)
		if !errors.Is(err, ErrConflict) || attempt == maxAttempts {
			return account, err
		}
	}
}

func handleOnce(ctx context.Context, stream Stream, commandID string, command Command) (Account, error) {
	records, err := stream.Load(ctx)
	if err != nil {
		return Account{}, err
	}

	// Replay the stream. If the command's ID is already in it, this request is a retry.
	var account Account
	handled := false
	for _, record := range records {
		account = account.Apply(record.Event)
		handled = handled || record.CommandID == commandID
	}
	if handled {
		return account, nil
	}

	events, err := account.Decide(command)
	if err != nil {
		return Account{}, err
	}

	// Optimistic concurrency control: the append fails if the stream has grown since it was loaded, so a
	// decision based on a stale balance is never stored.
	if err := stream.Append(ctx, len(records), commandID, events); err != nil {
		return Account{}, err
	}

	for _, event := range events {
		account = account.Apply(event)
	}
	return account, nil
}
