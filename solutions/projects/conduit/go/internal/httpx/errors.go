package httpx

import "fmt"

// Error is an error that is reported to the client.
type Error struct {
	Status int                 `json:"-"`
	Errors map[string][]string `json:"errors"`
}

// NewError returns an Error with a single message.
func NewError(status int, key, message string) *Error {
	return &Error{Status: status, Errors: map[string][]string{key: {message}}}
}

func (e *Error) Error() string {
	return fmt.Sprintf("status %d: %v", e.Status, e.Errors)
}
