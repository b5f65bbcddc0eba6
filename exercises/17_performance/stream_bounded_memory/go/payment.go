package summary

import (
	"fmt"
	"strconv"
	"strings"
)

const MaxLine = 200

type Payment struct {
	Minute int64
	User   string
	Cents  int64 // Negative for a refund.
}

type Summary struct {
	Minute   int64
	Total    int64
	TopUsers []string // Up to three, with the highest sum first. On a tie, the name that sorts first wins.
}

// A LineError identifies the first invalid line.
type LineError struct {
	Line int // Starting at 1.
}

func (e *LineError) Error() string { return fmt.Sprintf("line %d is invalid", e.Line) }

// Parse parses a line, with or without its terminator.
func Parse(line string) (payment Payment, ok bool) {
	line = strings.TrimSuffix(strings.TrimSuffix(line, "\n"), "\r")
	timestamp, rest, _ := strings.Cut(line, ",")
	user, amount, _ := strings.Cut(rest, ",")
	second, secondErr := strconv.ParseInt(timestamp, 10, 64)
	cents, centsErr := strconv.ParseInt(amount, 10, 64)
	if secondErr != nil || centsErr != nil || second < 0 || user == "" {
		return Payment{}, false
	}
	return Payment{Minute: second / 60, User: user, Cents: cents}, true
}
