package recency_test

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	. "exercises/01_data_structures/recency_list/go"
	"kit/check"
)

func TestValuesGoFromNewestToOldest(t *testing.T) { play(t, "+a +b + +a") }

func TestRemoveWorksAtEveryPosition(t *testing.T) { play(t, "+a +b +c +d -1 -0 -3 -2 +e") }

func TestPopOldestEmptiesTheList(t *testing.T) { play(t, "+a +b pop pop pop +c pop") }

func TestTouchMakesANodeTheNewest(t *testing.T) { play(t, "+a +b +c ^0 pop ^0 ^2 -0 ^2") }

func TestARemovedNodeIsRejected(t *testing.T) { play(t, "+a +b +c -1 -1 ^1 pop +a -0 ^0") }

func TestMatchesTheModelOnRandomCalls(t *testing.T) {
	for rng, size := range check.Cases(400, 40) {
		script := "+a"
		for range size {
			n := strconv.Itoa(rng.IntN(strings.Count(script, "+")))
			script += check.Pick(rng, " +a", " +", " +v"+n, " ^"+n, " ^"+n, " -"+n, " pop")
		}
		play(t, script)
	}
}

func TestTheOrderIsInYourOwnNodes(t *testing.T) {
	seen := map[reflect.Type]bool{}
	var inspect func(reflect.Type)
	inspect = func(typ reflect.Type) {
		switch kind := typ.Kind(); {
		case kind == reflect.Slice, kind == reflect.Map, strings.HasPrefix(typ.PkgPath(), "container/"):
			check.Fail(t, "the fields of List and Node (rule 8)", "no other collection", "a "+typ.String())
		case kind == reflect.Pointer:
			inspect(typ.Elem())
		case kind == reflect.Struct && !seen[typ]:
			seen[typ] = true
			for i := range typ.NumField() {
				inspect(typ.Field(i).Type)
			}
		}
	}
	inspect(reflect.TypeOf(New[int]()))
	inspect(reflect.TypeFor[Node[int]]())
}

func TestRemovedNodesAreReleased(t *testing.T) {
	for _, method := range []string{"Remove", "PopOldest"} {
		if check.Retained(func() any {
			list := New[int]()
			list.Push(0)
			for i := range 50_000 {
				if node := list.Push(i); method == "Remove" {
					list.Remove(node)
				} else {
					list.PopOldest()
				}
			}
			return list
		}) > 200_000 {
			check.Fail(t, "the live heap after 50,000 pairs of Push and "+method, "under 200 kB", "more")
		}
	}
}

func TestALargeListTakesConstantTime(t *testing.T) {
	const size = 200_000
	list, nodes := New[int](), make([]*Node[int], size)
	for i := range nodes {
		nodes[i] = list.Push(i)
	}
	for i := range nodes {
		list.Touch(nodes[i*3001%size])
	}
	for _, node := range nodes[:size/2] {
		list.Remove(node)
	}
	for _, removed := range nodes[:size/2] {
		list.Touch(removed)
		list.Remove(removed)
	}
	for range size/2 - 1 {
		list.PopOldest()
	}
	check.Equal(t, "the number of values after removing all but one of 200,000", len(list.Values()), 1)
}

// play compares a list with a model. In a script, "+a" pushes "a", "^0" touches the first node that was
// pushed, "-0" removes it, and "pop" pops.
func play(t *testing.T, script string) {
	var history check.History
	defer history.ReportPanic(t)
	list := New[string]()
	var nodes []*Node[string]
	var pushed []string
	var order []int // From oldest to newest.
	for word := range strings.FieldsSeq(script) {
		var what string
		n, _ := strconv.Atoi(word[1:])
		at := slices.Index(order, n)
		switch word[0] {
		case '+':
			what = history.Add("n%d = Push(%q)", len(nodes), word[1:])
			order = append(order, len(nodes))
			nodes, pushed = append(nodes, list.Push(word[1:])), append(pushed, word[1:])
		case '^':
			if what = history.Add("Touch(n%d)", n); at >= 0 {
				order = append(slices.Delete(order, at, at+1), n)
			}
			check.Equal(t, what, list.Touch(nodes[n]), at >= 0)
		case '-':
			if what = history.Add("Remove(n%d)", n); at >= 0 {
				order = slices.Delete(order, at, at+1)
			}
			check.Equal(t, what, list.Remove(nodes[n]), at >= 0)
		default:
			expected := []any{"", false}
			if what = history.Add("PopOldest()"); len(order) > 0 {
				expected, order = []any{pushed[order[0]], true}, order[1:]
			}
			value, ok := list.PopOldest()
			check.Equal(t, what, []any{value, ok}, expected)
		}
		var expected []string
		for _, n := range slices.Backward(order) {
			expected = append(expected, pushed[n])
		}
		check.Equal(t, "Values() after "+what, list.Values(), expected)
	}
}
