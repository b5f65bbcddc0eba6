// Package contract has the types and rules that the payments service shares with its callers.
package contract

import (
	"fmt"
	"net/http"
	"regexp"

	"conduit/internal/httpx"
)

const maxAmount = 99_999_999

var idPattern = regexp.MustCompile(`^[A-Za-z0-9_-]{1,64}$`)

// PaymentRequest asks for a charge. Like every amount, its Amount is in cents.
type PaymentRequest struct {
	ID     string `json:"id"`
	Payer  string `json:"payer"`
	Payee  string `json:"payee"`
	Amount int64  `json:"amount"`
	Method string `json:"paymentMethod"`
}

// Validate returns an error that names every invalid field.
func (p PaymentRequest) Validate() error {
	v := Validator{}
	v.ID("id", p.ID)
	v.ID("payer", p.Payer)
	v.ID("payee", p.Payee)
	v.Amount("amount", p.Amount)
	v.ID("paymentMethod", p.Method)
	return v.Err()
}

// Validator collects invalid fields. No zero value is valid, so a missing field needs no extra check.
type Validator map[string][]string

func (v Validator) ID(name, id string) {
	if !idPattern.MatchString(id) {
		v[name] = []string{"must be 1 to 64 letters, digits, '-' or '_'"}
	}
}

func (v Validator) Amount(name string, cents int64) {
	if cents < 1 || cents > maxAmount {
		v[name] = []string{fmt.Sprintf("must be an integer from 1 to %d", maxAmount)}
	}
}

// Err returns a 422 error if any of the fields that were checked are invalid.
func (v Validator) Err() error {
	if len(v) == 0 {
		return nil
	}
	return &httpx.Error{Status: http.StatusUnprocessableEntity, Errors: v}
}
