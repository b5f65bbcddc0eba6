package stages_test

import (
	"slices"
	"testing"

	. "exercises/09_programming_concepts/go_closing_channels/go"
	"kit/check"
	"kit/turns"
)

func isOdd(n int) bool { return n%2 != 0 }

func TestGenerateDeliversItsValuesAndCloses(t *testing.T) {
	turns.Explore(t, 10, func(t *testing.T) {
		for _, values := range [][]string{{"a"}, {"b", "", "a", "a"}, {}} {
			what, out := "Generate with "+check.Show(values), Generate(values...)
			check.Equal(t, "the capacity of Generate's channel", cap(out), 0)
			for _, value := range values {
				turns.Stall()
				turns.Receives(t, what+", read slowly", out, value)
			}
			turns.Closed(t, what+", after the last value", out)
		}
	})
}

func TestCopyLeavesItsOutputOpen(t *testing.T) {
	turns.Explore(t, 5, func(t *testing.T) {
		in, out := make(chan int), make(chan int)
		call := turns.Start(func() int { return Copy(out, in) })
		for _, n := range []int{7, 0, 7} {
			turns.Send(t, "Copy's input", in, n)
			turns.Receives(t, "Copy's output", out, n)
		}
		turns.Stall()
		call.Blocks(t, "Copy while its input is open")
		close(in)
		check.Equal(t, "Copy of 7, 0 and 7", call.Returns(t, "Copy after its input is closed"), 3)
		turns.Empty(t, "the output after Copy has returned", out)
		check.Equal(t, "Copy of no values", Copy(out, in), 0)
	})
}

func TestSplitRoutesValuesAndClosesBothOutputs(t *testing.T) {
	turns.Explore(t, 5, func(t *testing.T) {
		for _, values := range [][]int{{1, 2, 3}, {0, 0}, {}} {
			in := make(chan int)
			var calls turns.Log[int]
			odd, even := Split(in, func(n int) bool {
				calls.Add(n)
				return isOdd(n)
			})
			check.Equal(t, "the capacities of Split's channels", []int{cap(odd), cap(even)}, []int{0, 0})
			for _, n := range values {
				turns.Stall()
				turns.Send(t, "Split's input", in, n)
				if isOdd(n) {
					turns.Receives(t, "matched, after an odd number", odd, n)
				} else {
					turns.Receives(t, "rest, after an even number", even, n)
				}
			}
			close(in)
			turns.Closed(t, "matched, after the input is closed", odd)
			turns.Closed(t, "rest, after the input is closed", even)
			check.Equal(t, "the calls to match", calls.Events(), values)
		}
	})
}

func TestMergeDoesNotWaitForIdleInputs(t *testing.T) {
	turns.Explore(t, 5, func(t *testing.T) {
		idle, busy := make(chan int), make(chan int)
		out := Merge(append(slices.Repeat([]<-chan int{idle}, 20), busy, idle)...)
		check.Equal(t, "the capacity of Merge's channel", cap(out), 0)
		for n := range 3 {
			turns.Send(t, "one input of Merge, while the others are idle", busy, n)
			turns.Receives(t, "Merge's output", out, n)
		}
		close(idle)
		close(busy)
	})
}

func TestMergeClosesAfterItsLastInput(t *testing.T) {
	turns.Explore(t, 5, func(t *testing.T) {
		for _, order := range [][]int{{0, 1, 2}, {2, 0, 1}, {1, 2, 0}} {
			inputs := []chan int{make(chan int), make(chan int), make(chan int)}
			out := Merge(inputs[0], inputs[1], inputs[2])
			for _, i := range order {
				turns.Stall()
				turns.Empty(t, "Merge's output while an input is open", out)
				turns.Send(t, "an open input of Merge", inputs[i], i)
				close(inputs[i])
				turns.Receives(t, "Merge's output", out, i)
			}
			turns.Closed(t, "Merge's output after all inputs are closed", out)
		}
		turns.Closed(t, "the output of Merge without inputs", Merge[int]())
	})
}

func TestStagesWaitForASlowConsumer(t *testing.T) {
	turns.Explore(t, 5, func(t *testing.T) {
		expectOneTaken := func(name string, in chan int, out <-chan int) {
			turns.Stall()
			check.AtMost(t, "the values that "+name+" receives while nobody reads its output", 3-len(in), 1)
			check.Equal(t, name+"'s output", turns.Drain(t, name, out), []int{1, 3, 5})
		}
		in := turns.Filled(1, 3, 5)
		expectOneTaken("Merge", in, Merge(in))
		in = turns.Filled(1, 3, 5)
		matched, _ := Split(in, isOdd)
		expectOneTaken("Split", in, matched)
		in = turns.Filled(1, 3, 5)
		_, rest := Split(in, func(int) bool { return false })
		expectOneTaken("Split", in, rest)

		in, out := turns.Filled(1, 3, 5), make(chan int)
		go Copy(out, in)
		turns.Receives(t, "Copy's output", out, 1)
		turns.Stall()
		check.AtMost(t, "the values that Copy has received after delivering one", 3-len(in), 2)
		turns.Receives(t, "Copy's output", out, 3)
		turns.Receives(t, "Copy's output", out, 5)
	})
}

func TestAWholePipelineLosesNothing(t *testing.T) {
	turns.Explore(t, 200, func(t *testing.T) {
		const what = "Split(Generate(0, 1, 2, 3, 4), isOdd), merged with a closed channel"
		odd, even := Split(Generate(0, 1, 2, 3, 4), isOdd)
		values := turns.Drain(t, what, Merge(turns.Filled[int](), odd, even))
		check.AnyOrder(t, what, values, []int{0, 1, 2, 3, 4})
		check.Equal(t, "the order of the even numbers", slices.DeleteFunc(values, isOdd), []int{0, 2, 4})

		closed := turns.Filled[int]()
		turns.Closed(t, "Merge of three closed inputs", Merge(closed, closed, closed))
	})
}
