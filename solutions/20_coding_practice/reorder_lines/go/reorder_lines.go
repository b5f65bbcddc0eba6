package logs

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
)

func reorderLogFiles(logs []string) []string {
	return slices.SortedStableFunc(slices.Values(logs), func(first, second string) int {
		a, b := keyOf(first), keyOf(second)
		return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.payload, b.payload), cmp.Compare(a.id, b.id))
	})
}

const (
	textLine = iota
	counterLine
)

type sortKey struct {
	kind        int
	payload, id string
}

// keyOf gives all counter lines the same key, so a stable sort keeps their order.
func keyOf(line string) sortKey {
	id, payload, _ := strings.Cut(line, " ")
	if unicode.IsDigit(rune(payload[0])) {
		return sortKey{kind: counterLine}
	}
	return sortKey{textLine, payload, id}
}
