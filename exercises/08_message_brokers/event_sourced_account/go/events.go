package account

import (
	"context"
	"errors"
)

// Fee is charged for a transfer to another account. All amounts are in cents.
const Fee = 10

// An Action is what a command asks for.
type Action string

const (
	Open        Action = "Open"
	Deposit     Action = "Deposit"
	Withdraw    Action = "Withdraw"
	TransferIn  Action = "TransferIn"
	TransferOut Action = "TransferOut"
	Freeze      Action = "Freeze"
	Close       Action = "Close"
)

// A Command is a request, which may be rejected.
type Command struct {
	Action Action
	Amount int64 // Always 0 for Open, Freeze and Close.
}

// A Kind says what happened to an account.
type Kind string

const (
	Opened     Kind = "Opened"
	Deposited  Kind = "Deposited"
	Withdrew   Kind = "Withdrew"
	Received   Kind = "Received"
	Sent       Kind = "Sent"
	FeeCharged Kind = "FeeCharged"
	Froze      Kind = "Froze"
	Closed     Kind = "Closed"
)

// An Event is a fact.
type Event struct {
	Kind   Kind
	Amount int64 // Always 0 for Opened, Froze and Closed.
}

// A Status determines which commands an account allows.
type Status int

const (
	StatusNew Status = iota
	StatusActive
	StatusFrozen
	StatusClosed
)

func (s Status) String() string { return [...]string{"new", "active", "frozen", "closed"}[s] }

// An Account is the result of applying events to the zero value.
type Account struct {
	Status  Status
	Balance int64
}

var (
	ErrWrongStatus       = errors.New("the account's status doesn't allow this command")
	ErrBadAmount         = errors.New("the amount must be positive")
	ErrInsufficientFunds = errors.New("insufficient funds")
	ErrBalanceNotZero    = errors.New("the balance isn't zero")
	ErrConflict          = errors.New("another writer has appended to the stream")
)

// A Record is a stored event, with the ID of the command that produced it. Any string can be an ID.
type Record struct {
	CommandID string
	Event     Event
}

// A Stream stores the events of one account. Both methods can fail, and they may wrap their errors.
type Stream interface {
	// Load returns all records, oldest first.
	Load(ctx context.Context) ([]Record, error)
	// Append is atomic. It returns ErrConflict unless the stream has exactly expectedVersion records.
	Append(ctx context.Context, expectedVersion int, commandID string, events []Event) error
}
