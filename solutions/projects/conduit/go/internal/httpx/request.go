package httpx

import (
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"strings"
	"unicode/utf8"
)

// Field is a field of a JSON request. Unlike a pointer, it distinguishes a missing field from null,
// and it records a value of the wrong type, so that all invalid fields can be reported together.
type Field[T any] struct {
	Value     T
	Present   bool
	Null      bool
	WrongType bool
}

// UnmarshalJSON is called by encoding/json, but only if the request has the field.
func (f *Field[T]) UnmarshalJSON(data []byte) error {
	var value T
	err := json.Unmarshal(data, &value)
	*f = Field[T]{Value: value, Present: true, Null: string(data) == "null", WrongType: err != nil}
	return nil
}

// ReadJSON decodes the inner object of a request body such as {"user": {...}} into target.
func ReadJSON(r *http.Request, name string, target any) error {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return NewError(http.StatusUnprocessableEntity, "body", "is incomplete")
	}
	// Unmarshal would silently replace invalid UTF-8.
	var outer map[string]json.RawMessage
	if !utf8.Valid(body) || json.Unmarshal(body, &outer) != nil {
		return NewError(http.StatusUnprocessableEntity, "body", "must be a JSON object")
	}
	if string(outer[name]) == "null" || json.Unmarshal(outer[name], target) != nil {
		return NewError(http.StatusUnprocessableEntity, "body", "must contain the object "+name)
	}
	return nil
}

// ReadQuery parses the query string. r.URL.Query would silently drop a value that is malformed or
// has a semicolon, so that a filter such as ?tag=a;b would match every article.
func ReadQuery(r *http.Request) (url.Values, error) {
	query, err := url.ParseQuery(strings.ReplaceAll(r.URL.RawQuery, ";", "%3B"))
	if err != nil {
		return nil, NewError(http.StatusUnprocessableEntity, "query", "must be URL-encoded")
	}
	return query, nil
}
