package check

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"
)

type recorder struct {
	testing.TB
	message string
}

func (r *recorder) Fatalf(format string, args ...any) { r.message = fmt.Sprintf(format, args...) }

func compare(t *testing.T, actual, expected any) string {
	r := &recorder{TB: t}
	Equal(r, "f()", actual, expected)
	return r.message
}

type reply struct {
	Tags []string
	Err  error
}

func TestEqualAcceptsEquivalentValues(t *testing.T) {
	now := time.Now()
	for _, pair := range [][2]any{
		{nil, nil},
		{reply{Tags: []string{}}, reply{}},
		{map[int]int{}, map[int]int(nil)},
		{&reply{Err: fmt.Errorf("read: %w", io.EOF)}, &reply{Err: io.EOF}},
		{now.UTC(), now},
	} {
		if message := compare(t, pair[0], pair[1]); message != "" {
			t.Error(message)
		}
	}
}

func TestEqualRejectsDifferencesInBothDirections(t *testing.T) {
	for _, pair := range [][2]any{
		{nil, 0},
		{1, int64(1)},
		{[]int{1}, []int{1, 0}},
		{map[int]int{1: 0}, map[int]int{2: 0}},
		{map[int]int{1: 0}, map[int]int{}},
		{reply{Err: errors.New("EOF")}, reply{Err: io.EOF}},
		{reply{}, reply{Err: io.EOF}},
		{struct{ n int }{1}, struct{ n int }{2}},
	} {
		if compare(t, pair[0], pair[1]) == "" || compare(t, pair[1], pair[0]) == "" {
			t.Errorf("%v was accepted", pair)
		}
	}
}

func TestAFailureShowsBothValues(t *testing.T) {
	Equal(t, "the message", compare(t, &reply{[]string{""}, io.EOF}, &reply{}),
		"f()\nexpected: {Tags: [], Err: nil}\nactual:   {Tags: [\"\"], Err: error \"EOF\"}")
	long := make([]int, 1000)
	message := compare(t, slices.Concat(long, []int{7}, long), slices.Concat(long, []int{8}, long))
	if len(message) > 500 || !strings.Contains(message, "7") || !strings.Contains(message, "8") {
		t.Error(message)
	}
}

func TestCasesGrow(t *testing.T) {
	var sizes []int
	for _, size := range Cases(4, 10) {
		sizes = append(sizes, size)
	}
	Equal(t, "the sizes", sizes, []int{1, 4, 7, 10})
}

func TestHistoryOmitsTheMiddle(t *testing.T) {
	var history History
	for i := range 16 {
		history.Add("%x", i)
	}
	Equal(t, "the history", history.Add("Len()"),
		"Len()\nafter:    0, (3 more calls), 4, 5, 6, 7, 8, 9, a, b, c, d, e, f")
}

func TestGarbageIsAllocatedButNotRetained(t *testing.T) {
	megabytes := func(n int64) int64 { return (n + 1<<19) >> 20 }
	build := func() string { return strings.Repeat("x", 4<<20) }
	Equal(t, "allocated", megabytes(Allocated(func() { build() })), 4)
	Equal(t, "retained by a substring", megabytes(Retained(func() any { return build()[:1] })), 4)
	Equal(t, "retained by a length", megabytes(Retained(func() any { return len(build()) })), 0)
}

func TestSeveralResultsDoNotLookLikeASlice(t *testing.T) {
	Equal(t, "Show", Show([]any{[]any{"B"}, true}), `(["B"], true)`)
}
