package recovery

import (
	"fmt"
	"strings"
	"time"
)

// A Reset is the database record of a link that was sent.
type Reset struct {
	Account  int64
	IssuedAt time.Time
}

// A Backend is an in-memory stand-in for the database, the clock and the mail server.
type Backend struct {
	Now      time.Time        // Use this instead of time.Now.
	Emails   map[int64]string // The address on file for each account.
	Resets   map[string]Reset
	Sessions map[string]int64 // The account of each session ID.

	SendLink func(address, link string)
	// In a real backend, SetPassword would validate the password and store a slow hash of it.
	SetPassword func(account int64, password string)

	hits map[string]int
}

// FindAccount ignores case. Different letters, such as i and ı, can have the same uppercase form.
func (b *Backend) FindAccount(email string) (account int64, ok bool) {
	email = strings.ToUpper(email)
	for account, known := range b.Emails {
		if strings.ToUpper(known) == email {
			return account, true
		}
	}
	return 0, false
}

// Hit counts an event, and returns the total for its key in the current clock hour.
func (b *Backend) Hit(key string) int {
	if b.hits == nil {
		b.hits = map[string]int{}
	}
	window := fmt.Sprint(b.Now.Unix()/3600, ":", key)
	b.hits[window]++
	return b.hits[window]
}
