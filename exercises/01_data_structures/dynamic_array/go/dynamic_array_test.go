package dynarray_test

import (
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"weak"

	. "exercises/01_data_structures/dynamic_array/go"
	"kit/check"
)

func TestANewArrayIsEmpty(t *testing.T) { play(t, 3, "") }

func TestAFullBufferDoubles(t *testing.T) {
	for _, capacity := range []int{2, 0, 3, 1025} {
		play(t, capacity, strings.Repeat("+7 ", 2*capacity+3))
	}
}

func TestGrowingKeepsTheValues(t *testing.T) { play(t, 1, "+5 +0 +7 ?0 ?1 ?2") }

func TestOnlyUsedSlotsAreAccessible(t *testing.T) { play(t, 4, "+5 =0 ?0 ?1 =1 ?-1 =-1 ?4 =4 ?0") }

func TestPopReturnsTheLastValue(t *testing.T) { play(t, 2, "+5 +6 +7 - ?2 - - - +8 ?0") }

func TestMatchesTheModelOnRandomCalls(t *testing.T) {
	for rng, size := range check.Cases(300, 80) {
		script := ""
		for range size {
			script += fmt.Sprint(check.Pick(rng, " +", " +", " -", " ?", " ="), rng.IntN(10)-1)
		}
		play(t, rng.IntN(6), script+strings.Repeat(" -", size/2))
	}
}

func TestAPoppedValueCanBeCollected(t *testing.T) {
	array := New[*[1024]byte](1)
	var pointers []weak.Pointer[[1024]byte]
	for range 3 {
		value := new([1024]byte)
		pointers = append(pointers, weak.Make(value))
		array.Push(value)
	}
	for i, pointer := range slices.Backward(pointers) {
		array.Pop()
		if runtime.GC(); pointer.Value() != nil {
			what := fmt.Sprintf("the pointer that was popped from index %d (rule 8)", i)
			check.Fail(t, what, "its target is garbage collected", "the array still keeps it alive")
		}
	}
	runtime.KeepAlive(array)
}

func TestOnlyAPushToAFullBufferAllocates(t *testing.T) {
	const size = 1 << 19
	array := New[int64](size)
	withoutBuffer := func(what string, f func()) {
		if check.Allocated(f) > size {
			check.Fail(t, what+" in a large array (rule 4)", "no new buffer", "over 500 kB allocated")
		}
	}
	for _, count := range []int{100, size - 100, size - 1} {
		if array.Len() == size {
			array.Push(1)
		}
		withoutBuffer("pushes that fit the capacity", func() {
			for range count {
				array.Push(1)
			}
		})
	}
	for _, count := range []int{10, 2*size - 10} {
		withoutBuffer("calls to Get, Set and Pop", func() {
			for range count {
				array.Get(array.Len() / 2)
				array.Set(array.Len()/2, 2)
				array.Pop()
			}
		})
	}
	check.Equal(t, "Len() after a million pushes and as many pops", array.Len(), 0)
	check.Equal(t, "Cap() after a million pushes and as many pops", array.Cap(), 2*size)
}

// play compares an array with a model. In a script, "+5" pushes 5, "-" pops, "?2" gets index 2, and "=2"
// sets it.
func play(t *testing.T, capacity int, script string) {
	var history check.History
	defer history.ReportPanic(t)
	what := history.Add("New(%d)", capacity)
	array, model := New[int](capacity), []int{}
	compareSizes := func() {
		check.Equal(t, "Len() after "+what, array.Len(), len(model))
		check.Equal(t, "Cap() after "+what, array.Cap(), capacity)
	}
	compareSizes()
	for step, word := range strings.Fields(script) {
		n, _ := strconv.Atoi(word[1:])
		expected, inRange := []any{0, false}, n >= 0 && n < len(model)
		switch word[0] {
		case '+':
			what = history.Add("Push(%d)", n)
			array.Push(n)
			if model = append(model, n); len(model) > capacity {
				capacity = max(1, 2*capacity)
			}
		case '-':
			what = history.Add("Pop()")
			if last := len(model) - 1; last >= 0 {
				expected, model = []any{model[last], true}, model[:last]
			}
			value, ok := array.Pop()
			check.Equal(t, what, []any{value, ok}, expected)
		case '?':
			if what = history.Add("Get(%d)", n); inRange {
				expected = []any{model[n], true}
			}
			value, ok := array.Get(n)
			check.Equal(t, what, []any{value, ok}, expected)
		case '=':
			if what = history.Add("Set(%d, %d)", n, 100+step); inRange {
				model[n] = 100 + step
			}
			check.Equal(t, what, array.Set(n, 100+step), inRange)
		}
		compareSizes()
	}
}
