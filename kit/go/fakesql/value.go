package fakesql

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
)

// As in SQLite, a condition's value is 1, 0 or NULL.
const yes, no int64 = 1, 0

func boolean(b bool) any {
	if b {
		return yes
	}
	return no
}

func isTrue(value any) bool { return value != nil && integer(value) != no }

func integer(value any) int64 {
	number, ok := value.(int64)
	if !ok {
		fail("expected an integer, but got the %T %v", value, value)
	}
	return number
}

func text(value any) string { return fmt.Sprint(value) }

// compare orders NULL first.
func compare(a, b any) int {
	if a == nil || b == nil {
		return compare(boolean(a != nil), boolean(b != nil))
	}
	if x, ok := a.(string); ok {
		if y, ok := b.(string); ok {
			return cmp.Compare(x, y)
		}
	}
	return cmp.Compare(integer(a), integer(b))
}

// lower only changes ASCII letters.
func lower(s string) string {
	return strings.Map(func(r rune) rune {
		if 'A' <= r && r <= 'Z' {
			return r - 'A' + 'a'
		}
		return r
	}, s)
}

func like(s, pattern, escape string) bool {
	translated, escaped := "", false
	for char := range strings.SplitSeq(pattern, "") {
		switch {
		case !escaped && char == escape:
			escaped = true
		case !escaped && char == "%":
			translated += ".*"
		case !escaped && char == "_":
			translated += "."
		default:
			translated, escaped = translated+regexp.QuoteMeta(lower(char)), false
		}
	}
	return !escaped && regexp.MustCompile("(?s)^"+translated+"$").MatchString(lower(s))
}
