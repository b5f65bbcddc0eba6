package reset

import (
	"crypto/subtle"
	"time"
)

const (
	maxGuesses = 5
	lifetime   = 15 * time.Minute
)

// A Code is one reset code. It is not safe for concurrent use.
type Code struct {
	secret      string
	expires     time.Time
	guessesLeft int
}

// NewCode tracks a secret that was emailed at the given time.
func NewCode(secret string, sent time.Time) *Code {
	return &Code{secret: secret, expires: sent.Add(lifetime), guessesLeft: maxGuesses}
}

// Redeem reports whether the caller may reset the password.
func (c *Code) Redeem(guess string, now time.Time) bool {
	if c.guessesLeft == 0 || !now.Before(c.expires) {
		return false
	}
	c.guessesLeft--
	if subtle.ConstantTimeCompare([]byte(guess), []byte(c.secret)) != 1 {
		return false
	}
	c.guessesLeft = 0
	return true
}
