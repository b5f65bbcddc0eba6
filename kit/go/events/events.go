// Package events tells backlings why a test failed. Its manual defines the format, under "Test events".
package events

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// variable is the environment variable that names the file for the events.
const variable = "BACKLINGS_EVENTS"

// These limits are in bytes.
const maxQuote, maxValue = 2000, 64 << 10

// A Kind says why a test failed. A wrong result has none.
type Kind string

// The kinds that Go tests report. The test runner itself recognizes a panic.
const (
	CPULimit  Kind = "cpu_limit"
	WorkLimit Kind = "work_limit"
	Blocked   Kind = "blocked"
	Timeout   Kind = "timeout"
)

// Facts apply to any failure whose message contains Quote or, without one, to the test's failure. Don't
// quote a line that names a place in the code, because the test runner moves it out of the message.
type Facts struct {
	Quote                   string
	Kind                    Kind
	Input, Expected, Actual string
	Place                   string
	EndsRun                 bool
}

// Report appends the facts to the file, if there is one. It ignores errors, because events never
// decide whether a test passes.
func Report(t testing.TB, facts Facts) {
	path := os.Getenv(variable)
	if path == "" {
		return
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return
	}
	defer file.Close()

	test, _, _ := strings.Cut(t.Name(), "/")
	file.WriteString(facts.encode(test))
}

// encode returns a line of JSON. Linking encoding/json would slow down every build of the tests.
func (f Facts) encode(test string) string {
	line := `{"event":"failure"`
	add := func(key, value string) {
		if value != "" {
			line += `,"` + key + `":` + quote(cut(value, maxValue))
		}
	}
	add("test", test)
	add("quote", cut(strings.TrimSpace(f.Quote), maxQuote))
	add("kind", string(f.Kind))
	add("input", f.Input)
	add("expected", f.Expected)
	add("actual", f.Actual)
	add("place", f.Place)
	if f.EndsRun {
		line += `,"ends_run":true`
	}
	return line + "}\n"
}

// cut returns at most size bytes of text, without a partial character at the end.
func cut(text string, size int) string {
	if len(text) <= size {
		return text
	}
	return strings.ToValidUTF8(text[:size], "")
}

func quote(text string) string {
	var escaped strings.Builder
	for _, character := range text {
		switch {
		case character == '"' || character == '\\':
			escaped.WriteString(`\` + string(character))
		case character == '\n':
			escaped.WriteString(`\n`)
		case character < ' ':
			fmt.Fprintf(&escaped, `\u%04x`, character)
		default:
			escaped.WriteRune(character)
		}
	}
	return `"` + escaped.String() + `"`
}
