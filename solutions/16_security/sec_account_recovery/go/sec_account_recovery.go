package recovery

import (
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"time"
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
	account, ok := b.FindAccount(email)
	if !ok || b.Hit(fmt.Sprint("reset:", account)) > 3 {
		return Sent
	}
	revokeTokens(b, account)
	token := rand.Text()
	b.Resets[digest(token)] = Reset{Account: account, IssuedAt: b.Now}
	b.SendLink(b.Emails[account], ResetURL+token)
	return Sent
}

// ResetPassword handles the "new password" form, in which account and token are hidden fields.
func ResetPassword(b *Backend, account int64, token, password string) error {
	reset, ok := b.Resets[digest(token)]
	if !ok || reset.Account != account || b.Now.Sub(reset.IssuedAt) >= time.Hour {
		return ErrInvalidToken
	}
	b.SetPassword(account, password)
	revokeTokens(b, account)
	maps.DeleteFunc(b.Sessions, func(_ string, owner int64) bool { return owner == account })
	return nil
}

// ChangeEmail runs after the logged-in owner has confirmed the new address.
func ChangeEmail(b *Backend, account int64, email string) {
	revokeTokens(b, account)
	b.Emails[account] = email
}

func revokeTokens(b *Backend, account int64) {
	maps.DeleteFunc(b.Resets, func(_ string, reset Reset) bool { return reset.Account == account })
}

func digest(token string) string {
	return fmt.Sprintf("%x", sha256.Sum256([]byte(token)))
}
