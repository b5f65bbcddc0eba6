package problem

import (
	"fmt"
	"reflect"
	"regexp"
	"strconv"
	"strings"

	"kit/check"
)

// A value that doesn't fit in fullWidth can't be followed by hand, so it gets only shortWidth.
const fullWidth, shortWidth = 200, 50

// prose is shown without quotes.
type prose string

// show formats a value. It shortens a large one, and adds its size.
func show(value any) string {
	if text := showWithin(value, fullWidth); !isShortened(text) {
		return text
	}
	return showWithin(value, shortWidth)
}

var quotedString = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

// isShortened ignores the dots inside strings, such as the empty squares of a board.
func isShortened(shown string) bool {
	return strings.Contains(quotedString.ReplaceAllString(shown, ""), "...")
}

func showWithin(value any, width int) string {
	switch value := value.(type) {
	case prose:
		return string(value)
	case tuple:
		return "(" + strings.Join(Slice(len(value), func(i int) string { return show(value[i]) }), ", ") + ")"
	case []byte:
		return showWithin(string(value), width)
	case string:
		if len(value) > max(width, shortWidth) {
			return fmt.Sprintf("%q... (%s bytes)", value[:shortWidth], withCommas(len(value)))
		}
		return strconv.Quote(value)
	case *ListNode:
		all, cycle := walkList(value)
		size := withCommas(len(all)) + " nodes in all"
		if cycle >= 0 {
			size += ", then back to index " + withCommas(cycle)
		}
		return strings.Replace(value.String(), "...", "... "+size, 1)
	case *TreeNode:
		count, _ := countNodes(value)
		return strings.Replace(value.String(), "...", "... "+withCommas(count)+" nodes in all", 1)
	}
	slice := reflect.ValueOf(value)
	if slice.Kind() != reflect.Slice {
		return check.Show(value)
	}
	var parts []string
	for i := range slice.Len() {
		if width <= 0 {
			parts = append(parts, "... "+withCommas(slice.Len())+" elements in all")
			break
		}
		parts = append(parts, showWithin(slice.Index(i).Interface(), max(width, shortWidth)))
		width -= len(parts[i]) + len(", ")
	}
	return "[" + strings.Join(parts, ", ") + "]"
}

// firstDifference returns a line for slices and lists that are too long to be shown in full.
func firstDifference(actual, expected any) string {
	if reflect.TypeOf(actual) != reflect.TypeOf(expected) {
		return fmt.Sprintf(" (of type %T instead of %T)", actual, expected)
	}
	if !isShortened(show(actual) + show(expected)) {
		return ""
	}
	if head, ok := actual.(*ListNode); ok {
		actual, expected = ListValues(head), ListValues(expected.(*ListNode))
	}
	if reflect.ValueOf(actual).Kind() != reflect.Slice {
		return ""
	}
	got, want := elements(actual), elements(expected)
	for i := range min(len(got), len(want)) {
		if !equal(got[i], want[i]) {
			line := fmt.Sprintf("\nat index %s: expected %s, actual %s", withCommas(i), show(want[i]), show(got[i]))
			return line + firstDifference(got[i], want[i])
		}
	}
	return ""
}

// unorderedDifference names a missing and an extra element of slices that are too long to be shown in full.
func unorderedDifference(actual, expected any, levels int) string {
	actual, expected = sorted(actual, levels), sorted(expected, levels)
	if !isShortened(show(actual) + show(expected)) {
		return ""
	}
	return surplus("missing:  ", expected, actual) + surplus("extra:    ", actual, expected)
}

// surplus returns a line with the first element that occurs more often in slice than in other.
func surplus(label string, slice, other any) string {
	unmatched := map[string]int{}
	for _, k := range keys(other, 0) {
		unmatched[k]++
	}
	for _, element := range elements(slice) {
		k := key(element, 0)
		switch count, occurs := unmatched[k]; {
		case !occurs:
			return "\n" + label + show(element)
		case count == 0:
			return "\n" + label + "another copy of " + show(element)
		}
		unmatched[k]--
	}
	return ""
}

func withCommas(n int) string {
	if n < 1000 {
		return strconv.Itoa(n)
	}
	return fmt.Sprintf("%s,%03d", withCommas(n/1000), n%1000)
}
