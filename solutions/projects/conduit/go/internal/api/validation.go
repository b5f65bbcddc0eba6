package api

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"conduit/internal/httpx"
)

var (
	usernamePattern = regexp.MustCompile(`^[A-Za-z0-9_.-]{1,64}$`)
	emailPattern    = regexp.MustCompile(`^[^@]+@[^@]+$`)
	languagePattern = regexp.MustCompile(`^[a-z]{2}$`)
)

// Validator collects an error message for each invalid field of a request.
type Validator map[string][]string

// Err returns a 422 error if any of the fields that were checked are invalid.
func (v Validator) Err() error {
	if len(v) == 0 {
		return nil
	}
	return &httpx.Error{Status: http.StatusUnprocessableEntity, Errors: v}
}

// check records the message unless the field is valid or already has an error.
func (v Validator) check(valid bool, name, message string) {
	if !valid && v[name] == nil {
		v[name] = []string{message}
	}
}

func (v Validator) checkLength(name, text string, maximum int) {
	message := fmt.Sprintf("is too long (maximum is %d characters)", maximum)
	v.check(utf8.RuneCountInString(text) <= maximum, name, message)
}

// checkStorable rejects the one character that PostgreSQL can't store in text.
func (v Validator) checkStorable(name, text string) {
	v.check(!strings.ContainsRune(text, 0), name, "must not contain NUL")
}

// ifPresent validates a field of a partial update, or returns nil if it was left out.
func ifPresent[T any](name string, field httpx.Field[T], validate func(string, httpx.Field[T]) T) *T {
	if !field.Present {
		return nil
	}
	value := validate(name, field)
	return &value
}

// NullableText accepts any string, and returns "" for null.
func (v Validator) NullableText(name string, field httpx.Field[string]) string {
	v.check(!field.WrongType, name, "must be a string or null")
	v.checkStorable(name, field.Value)
	return field.Value
}

// Text requires a string that isn't blank.
func (v Validator) Text(name string, field httpx.Field[string]) string {
	v.check(field.Present, name, "is required")
	v.check(!field.Null && !field.WrongType, name, "must be a string")
	v.check(strings.TrimSpace(field.Value) != "", name, "can't be blank")
	v.checkStorable(name, field.Value)
	return field.Value
}

func (v Validator) Username(name string, field httpx.Field[string]) string {
	username := v.Text(name, field)
	v.check(usernamePattern.MatchString(username), name, "must be 1 to 64 letters, digits, '_', '-' or '.'")
	return username
}

func (v Validator) Email(name string, field httpx.Field[string]) string {
	email := v.Text(name, field)
	v.check(emailPattern.MatchString(email), name, "is invalid")
	v.check(!strings.ContainsFunc(email, unicode.IsSpace), name, "can't contain whitespace")
	v.checkLength(name, email, 254)
	return email
}

func (v Validator) NewPassword(name string, field httpx.Field[string]) string {
	password := v.Text(name, field)
	// len would count bytes instead of characters.
	v.check(utf8.RuneCountInString(password) >= 8, name, "is too short")
	v.checkLength(name, password, 128)
	return password
}

func (v Validator) Title(name string, field httpx.Field[string]) string {
	title := v.Text(name, field)
	v.checkLength(name, title, 200)
	return title
}

// Language returns "en" if the field was left out.
func (v Validator) Language(name string, field httpx.Field[string]) string {
	if !field.Present {
		return "en"
	}
	v.check(languagePattern.MatchString(field.Value), name, "must be two lowercase letters")
	return field.Value
}

// Tags returns the tags sorted and without duplicates. The field may be left out.
func (v Validator) Tags(name string, field httpx.Field[[]string]) []string {
	v.check(!field.Null && !field.WrongType, name, "must be an array of strings")
	v.check(len(field.Value) <= 10, name, "has too many tags (maximum is 10)")
	for _, tag := range field.Value {
		v.check(strings.TrimSpace(tag) != "", name, "can't have a blank tag")
		v.checkStorable(name, tag)
		v.check(utf8.RuneCountInString(tag) <= 40, name, "has a tag of more than 40 characters")
	}
	return slices.Compact(slices.Sorted(slices.Values(field.Value)))
}

// Integer reads an optional query parameter.
func (v Validator) Integer(name string, query url.Values, fallback, minimum, maximum int) int {
	if !query.Has(name) {
		return fallback
	}
	number, err := strconv.Atoi(query.Get(name))
	message := fmt.Sprintf("must be an integer from %d to %d", minimum, maximum)
	v.check(err == nil && minimum <= number && number <= maximum, name, message)
	return number
}
