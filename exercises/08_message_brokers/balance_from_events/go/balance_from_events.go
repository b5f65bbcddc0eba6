// # Replay events to compute a balance
//
// A customer asks what her balance was before last week's withdrawal. The bank doesn't store balances at
// all. It stores her account's events, which are enough to reconstruct the balance at any point in time.
// Implement `Balance` for an account that starts with 0 cents.
//
// 1. `Deposited` adds to the balance.
// 2. `Withdrew` subtracts from it, even if that makes it negative, which the bank used to allow.
// 3. `Opened` has no effect.
// 4. `Balance` applies the first `version` events, or all of them if there are fewer.
//
// Example: given `Opened{}`, `Deposited{50}` and `Withdrew{20}`, the balances at versions 0 to 3 are 0, 0,
// 50 and 30.
//
// Before you start: the money has already left the bank. What would it mean to reject that event now?
//
// How it's tested: the tests check examples, then random streams at every version.

package account

// An Event is a value of one of the three types below.
type Event interface{ isEvent() }

type (
	Opened    struct{}
	Deposited struct{ Cents int64 }
	Withdrew  struct{ Cents int64 }
)

func (Opened) isEvent()    {}
func (Deposited) isEvent() {}
func (Withdrew) isEvent()  {}

// Balance returns the balance in cents. version is never negative.
func Balance(events []Event, version int) int64 {
	panic("step 1: apply the events up to this version")
}
