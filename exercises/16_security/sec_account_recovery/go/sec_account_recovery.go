// # Fix account takeover in a password reset flow
//
// A "forgot password" link is a second way to log in. This flow works for honest users, but nobody
// asked how it could be abused. Implement the guarantees below, by finding out how an attacker
// could break each one. Keep all state in the `Backend` from `backend.go`. Each call to your
// functions runs in its own transaction, so you can ignore races.
//
// 1. User enumeration: the response is `Sent` for an honest user, and never reveals whether an
//    address has an account.
// 2. Misdirected email: whatever an attacker types, a link only reaches the account's owner.
// 3. Poisoned links: nothing in a request can make the link differ from `ResetURL` followed by a
//    URL-safe token.
// 4. Guessing: a token contains at least 128 new random bits from the operating system, so an
//    attacker can't predict it from earlier tokens.
// 5. Database leaks: nothing in a copy of the database lets an attacker reset a password. The tests
//    look for a token's record by its SHA-256 digest, in hex.
// 6. Mailbox flooding: no series of requests gets more than 3 emails per clock hour sent for one
//    account, or leaves the owner without a working link.
// 7. Old emails: a token is valid for less than an hour.
// 8. Replay: only an account's latest link works, only once, and only if the address hasn't changed
//    since.
// 9. Parameter tampering: editing the form never lets anyone reset someone else's password.
// 10. Persistent access: an intruder who is already logged in loses access when the owner resets
//     the password. Requesting a link logs nobody out.
//
// Example: Eve requests a link for her own account, and submits its token with Ann's account ID.
// `ResetPassword` must return `ErrInvalidToken`.
//
// How it's tested: each abuse case runs against the in-memory backend, next to legitimate users who
// must still succeed.

package recovery

import (
	"errors"
	"fmt"
	"math/rand/v2"
)

const (
	ResetURL = "https://shop.example/reset?token="
	Sent     = "If that address has an account, we have sent it a link."
)

// ErrInvalidToken means that no password, session or valid token has been changed.
var ErrInvalidToken = errors.New("invalid or expired token")

// RequestReset handles the "forgot password" form, and returns the message to show.
// The host comes from the request's Host header.
func RequestReset(b *Backend, email, host string) string {
	// TODO step 1: make sure that only the account's owner learns anything
	account, ok := b.FindAccount(email)
	if !ok {
		return "We couldn't find that address."
	}
	if b.Hit(email) > 3 {
		return "Too many requests. Try again later."
	}
	token := fmt.Sprintf("%016x%016x", rand.Uint64(), rand.Uint64())
	b.Resets[token] = Reset{Account: account, IssuedAt: b.Now}
	b.SendLink(email, "https://"+host+"/reset?token="+token)
	return Sent
}

// ResetPassword handles the "new password" form, in which account and token are hidden fields.
func ResetPassword(b *Backend, account int64, token, password string) error {
	// TODO step 2: accept only a valid token, and lock out whoever had access before
	if _, ok := b.Resets[token]; !ok {
		return ErrInvalidToken
	}
	b.SetPassword(account, password)
	return nil
}

// ChangeEmail runs after the logged-in owner has confirmed the new address.
func ChangeEmail(b *Backend, account int64, email string) {
	// TODO step 3: consider who can still read the old mailbox
	b.Emails[account] = email
}
