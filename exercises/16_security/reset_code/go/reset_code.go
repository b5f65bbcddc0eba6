// # Protect a password reset code from brute force
//
// A user has forgotten their password, and you have emailed them a six-digit code. The threat model
// has three abuse cases: an attacker tries every code, finds an old email, or watches the user
// type.
//
// Implement `Redeem`, which returns true if the guess exactly matches the code and all three rules
// allow it.
//
// 1. Only the first 5 guesses can succeed. Every call counts as a guess, whatever the input.
// 2. The code is valid while less than 15 minutes have passed since it was sent.
// 3. The code can be used only once.
//
// ```text
// 12:00:00   the code 042817 is sent
// 12:00:30   Redeem("042871")   false
// 12:14:59   Redeem("042817")   true
// 12:14:59   Redeem("042817")   false
// ```
//
// How it's tested: the tests check both sides of each limit. They also simulate an attacker who
// waits between guesses and one who never stops guessing. Time never goes backward.

package reset

import "time"

const (
	maxGuesses = 5
	lifetime   = 15 * time.Minute
)

// A Code is one reset code. It is not safe for concurrent use.
type Code struct {
	// Add the fields that you need.
}

// NewCode tracks a secret that was emailed at the given time.
func NewCode(secret string, sent time.Time) *Code {
	panic("step 1: create a code with no guesses yet")
}

// Redeem reports whether the caller may reset the password.
func (c *Code) Redeem(guess string, now time.Time) bool {
	panic("step 2: check the limits, count the guess, and compare")
}
