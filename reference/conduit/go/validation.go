package main

import (
	"encoding/json"
	"io"
	"net/http"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

var (
	usernamePattern = regexp.MustCompile(`^[A-Za-z0-9_.-]{1,64}$`)
	emailPattern    = regexp.MustCompile(`^[^@]+@[^@]+$`)
)

// Form validates the fields of a request, and collects an error for each invalid one.
type Form struct {
	// Unlike a struct, a map can hold a value of the wrong type, and it
	// distinguishes a missing field from null.
	fields map[string]any
	errors map[string][]string
}

// readForm reads the inner object of a request body such as {"user": {...}}.
func readForm(r *http.Request, name string) (*Form, error) {
	body, err := io.ReadAll(r.Body)
	var document map[string]any
	if err != nil || !utf8.Valid(body) || json.Unmarshal(body, &document) != nil {
		return nil, newAPIError(http.StatusUnprocessableEntity, "body", "must be a JSON object")
	}
	fields, ok := document[name].(map[string]any)
	if !ok {
		return nil, newAPIError(http.StatusUnprocessableEntity, "body", "must contain the object "+name)
	}
	return &Form{fields: fields, errors: map[string][]string{}}, nil
}

// Err returns a 422 error if any of the fields that were read are invalid.
func (f *Form) Err() error {
	if len(f.errors) == 0 {
		return nil
	}
	return &APIError{Status: http.StatusUnprocessableEntity, Errors: f.errors}
}

// check records the message unless the field is valid or already has an error.
func (f *Form) check(valid bool, name, message string) {
	if !valid && f.errors[name] == nil {
		f.errors[name] = []string{message}
	}
}

func (f *Form) Text(name string) string {
	text, isString := f.fields[name].(string)
	f.check(isString, name, "must be a string")
	f.check(strings.TrimSpace(text) != "", name, "can't be blank")
	return text
}

// OptionalText returns "" for null.
func (f *Form) OptionalText(name string) string {
	text, isString := f.fields[name].(string)
	f.check(isString || f.fields[name] == nil, name, "must be a string or null")
	return text
}

// IfPresent reads a field with the given method, or returns nil if it was left out.
func (f *Form) IfPresent(name string, read func(string) string) *string {
	if _, present := f.fields[name]; !present {
		return nil
	}
	value := read(name)
	return &value
}

func (f *Form) Username(name string) string {
	username := f.Text(name)
	f.check(usernamePattern.MatchString(username), name, "must be 1 to 64 letters, digits, '_', '-' or '.'")
	return username
}

func (f *Form) Email(name string) string {
	email := f.Text(name)
	f.check(emailPattern.MatchString(email), name, "is invalid")
	f.check(!strings.ContainsFunc(email, unicode.IsSpace), name, "can't contain whitespace")
	return email
}

func (f *Form) NewPassword(name string) string {
	password := f.Text(name)
	// len would count bytes instead of characters.
	f.check(utf8.RuneCountInString(password) >= 8, name, "is too short")
	return password
}
