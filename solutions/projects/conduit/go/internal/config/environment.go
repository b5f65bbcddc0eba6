package config

import (
	"fmt"
	"math"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"
)

// environment parses variables and collects the errors, so that they can be reported together.
type environment struct {
	errs []error
}

// check never reports the variable's value, which may be a secret.
func (e *environment) check(valid bool, name, message string) {
	if !valid {
		e.errs = append(e.errs, fmt.Errorf("%s %s", name, message))
	}
}

func (e *environment) integer(name string, fallback, minimum, maximum int64) int64 {
	text, isSet := os.LookupEnv(name)
	if !isSet {
		return fallback
	}
	number, err := strconv.ParseInt(text, 10, 64)
	e.check(err == nil && number >= minimum, name, fmt.Sprintf("must be an integer of %d or more", minimum))
	e.check(number <= maximum, name, fmt.Sprintf("must be at most %d", maximum))
	return number
}

func (e *environment) positive(name string, fallback int64) int64 {
	return e.integer(name, fallback, 1, math.MaxInt64)
}

func (e *environment) duration(name string, fallback int64, unit time.Duration) time.Duration {
	// A Duration counts nanoseconds, so a larger value would overflow it.
	return time.Duration(e.integer(name, fallback, 1, int64(math.MaxInt64/unit))) * unit
}

// url returns "" if the variable isn't set.
func (e *environment) url(name string, schemes ...string) string {
	text, isSet := os.LookupEnv(name)
	if !isSet {
		return ""
	}
	parsed, err := url.Parse(text)
	valid := err == nil && parsed.Host != "" && slices.Contains(schemes, parsed.Scheme)
	e.check(valid, name, "must be a URL that starts with "+strings.Join(schemes, ":// or ")+"://")
	return text
}
