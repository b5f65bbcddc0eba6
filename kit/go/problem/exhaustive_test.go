package problem

import (
	"testing"

	"kit/check"
)

func TestAllSlicesAreOrderedByLengthAndThenByChoice(t *testing.T) {
	check.Equal(t, "AllSlices(2, 7, 3)", AllSlices(2, 7, 3), [][]int{{7}, {3}, {7, 7}, {7, 3}, {3, 7}, {3, 3}})
}

func TestAllStringsKeepCharactersWhole(t *testing.T) {
	check.Equal(t, `AllStrings(2, "aé")`, AllStrings(2, "aé"), []string{"a", "é", "aa", "aé", "éa", "éé"})
}

func TestSpansYieldTheShortestFirst(t *testing.T) {
	var parts []string
	for start, end := range Spans(3) {
		parts = append(parts, "abc"[start:end])
	}
	check.Equal(t, `the spans of "abc"`, parts, []string{"a", "b", "c", "ab", "bc", "abc"})
}
