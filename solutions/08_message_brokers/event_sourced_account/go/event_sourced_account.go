package account

import (
	"context"
	"errors"
)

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
	action, amount := command.Action, command.Amount
	incoming := action == Deposit || action == TransferIn
	outgoing := action == Withdraw || action == TransferOut
	allowed := a.Status == StatusActive || incoming && a.Status == StatusFrozen
	if action == Open {
		allowed = a.Status == StatusNew
	}
	switch {
	case !allowed:
		return nil, ErrWrongStatus
	case (incoming || outgoing) && amount <= 0:
		return nil, ErrBadAmount
	case outgoing && amount > a.Balance, action == TransferOut && a.Balance-amount < Fee:
		return nil, ErrInsufficientFunds
	case action == Close && a.Balance != 0:
		return nil, ErrBalanceNotZero
	case action == TransferOut:
		return []Event{{Sent, amount}, {FeeCharged, Fee}}, nil
	default:
		return []Event{{kinds[action], amount}}, nil
	}
}

// Handle loads the stream and handles the command, passing ctx to every call. It returns the account
// with all the loaded events and any new ones applied, without loading the stream again.
func Handle(ctx context.Context, stream Stream, commandID string, command Command) (Account, error) {
	for attempt := 1; ; attempt++ {
		account, err := handleOnce(ctx, stream, commandID, command)
		if !errors.Is(err, ErrConflict) || attempt == 3 {
			return account, err
		}
	}
}

var kinds = map[Action]Kind{
	Open: Opened, Deposit: Deposited, Withdraw: Withdrew, TransferIn: Received, Freeze: Froze, Close: Closed,
}

func handleOnce(ctx context.Context, stream Stream, commandID string, command Command) (Account, error) {
	records, err := stream.Load(ctx)
	if err != nil {
		return Account{}, err
	}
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
	if err := stream.Append(ctx, len(records), commandID, events); err != nil {
		return Account{}, err
	}
	for _, event := range events {
		account = account.Apply(event)
	}
	return account, nil
}
