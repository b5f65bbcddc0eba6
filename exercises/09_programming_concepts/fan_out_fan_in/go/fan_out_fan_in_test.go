package pipeline_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"testing"

	. "exercises/09_programming_concepts/fan_out_fan_in/go"
	"kit/check"
	"kit/turns"
)

var background = context.Background()

func TestFanOutGivesEachValueToAnIdleWorker(t *testing.T) {
	turns.Explore(t, 10, func(t *testing.T) {
		in := turns.Filled(0, 1, 2, 3, 4, 5)
		var gates turns.Gates[int]
		outputs := FanOut(background, in, 3, gated(&gates))
		check.Equal(t, "the number of outputs for 3 workers", len(outputs), 3)
		check.AnyOrder(t, "the values that 3 workers start with", gates.Arrivals(), []int{0, 1, 2})
		gates.Open(0, 1, 2, 3, 4, 5)
		check.Equal(t, "the values that 3 workers take while nobody reads", taken(in), 3)
		results := []int{<-outputs[1]}
		for _, expected := range []int{30, 40, 50} {
			turns.Receives(t, "the only output that is being read, with f(n) = 10n", outputs[1], expected)
		}
		results = append(results, <-outputs[0], <-outputs[2])
		check.AnyOrder(t, "the first result of each worker", results, []int{0, 10, 20})
		for _, out := range outputs {
			turns.Closed(t, "a worker's output after its last result", out)
		}
	})
}

func TestFanOutExitsCleanly(t *testing.T) {
	expectCleanExit(t, "FanOut", func(ctx context.Context, in <-chan int) []<-chan int {
		return FanOut(ctx, in, 2, timesTen)
	})
	expectExitAfterSlowCalls(t, "FanOut", func(ctx context.Context, in <-chan int, f func(int) int) {
		FanOut(ctx, in, 2, f)
	})
}

func TestFanInDoesNotWaitForIdleSources(t *testing.T) {
	turns.Explore(t, 10, func(t *testing.T) {
		first, busy, last := make(chan int), turns.Filled(0, 1, 2), make(chan int)
		out := FanIn(background, first, busy, last)
		for n := range 3 {
			check.AtMost(t, "the values that are taken from a source but not delivered", taken(busy)-n, 1)
			turns.Receives(t, "FanIn of 0, 1 and 2, between two idle sources", out, n)
		}
		close(last)
		turns.Empty(t, "the output while a source is open", out)
		turns.Send(t, "the last open source", first, 7)
		close(first)
		turns.Receives(t, "the last value", out, 7)
		turns.Closed(t, "the output after all sources are closed", out)
		turns.Closed(t, "FanIn without sources", FanIn[int](background))
	})
}

func TestFanInExitsCleanly(t *testing.T) {
	expectCleanExit(t, "FanIn", func(ctx context.Context, in <-chan int) []<-chan int {
		return []<-chan int{FanIn(ctx, in, in)}
	})
}

func TestFanOutAndFanInWorkTogether(t *testing.T) {
	turns.Explore(t, 100, func(t *testing.T) {
		ctx, cancel := context.WithCancel(background)
		defer cancel()
		start := func() <-chan int { return FanIn(ctx, FanOut(ctx, turns.Filled(0, 1, 1, 2), 3, timesTen)...) }
		const what = "FanIn of FanOut of 0, 1, 1 and 2, with f(n) = 10n"
		check.AnyOrder(t, what, turns.Drain(t, what, start()), []int{0, 10, 10, 20})
		// This consumer cancels while values are on their way.
		<-start()
	})
}

func TestOrderedMapStaysWithinItsWindow(t *testing.T) {
	turns.Explore(t, 10, func(t *testing.T) {
		in := turns.Filled(0, 1, 2, 3, 4, 5)
		var gates turns.Gates[int]
		out := OrderedMap(background, in, 2, 3, gated(&gates))
		check.Equal(t, "the calls of f that run at once with 2 workers", len(gates.Arrivals()), 2)
		gates.Open(1, 2, 3, 4, 5)
		check.AnyOrder(t, "the values started while 0 is slow, with a window of 3", gates.Arrivals(), []int{0, 1, 2})
		turns.Stall()
		turns.Empty(t, "the output while value 0 is slow", out)
		gates.Open(0)
		for n := range 6 {
			what := fmt.Sprintf("the values taken with a window of 3, after the consumer has received %d", n)
			check.Equal(t, what, taken(in), min(n+3, 6))
			turns.Receives(t, "the next result, with f(n) = 10n", out, 10*n)
		}
		turns.Closed(t, "the output after the last result", out)
	})
}

func TestOrderedMapWorksAheadOfItsConsumer(t *testing.T) {
	for _, size := range [][2]int{{1, 1}, {1, 7}, {4, 2}, {3, 8}} {
		turns.Explore(t, 20, func(t *testing.T) {
			values := []int{0, 1, 2, 3, 4, 5, 6, 7, 8}
			var gates turns.Gates[int]
			gates.Open(values...)
			out := OrderedMap(background, turns.Filled(values...), size[0], size[1], gated(&gates))
			what := fmt.Sprintf("OrderedMap of 0 to 8, with workers = %d and window = %d", size[0], size[1])
			check.AnyOrder(t, what+": the values processed while nobody reads", gates.Arrivals(), values[:size[1]])
			check.Equal(t, what, turns.Drain(t, what, out), []int{0, 10, 20, 30, 40, 50, 60, 70, 80})
		})
	}
}

func TestOrderedMapDeliversWhileItsInputIsIdle(t *testing.T) {
	turns.Explore(t, 5, func(t *testing.T) {
		in := make(chan int)
		out := OrderedMap(background, in, 2, 3, strconv.Itoa)
		turns.Send(t, "OrderedMap's input", in, 7)
		turns.Receives(t, "the result for the only value so far", out, "7")
		close(in)
	})
}

func TestOrderedMapExitsCleanly(t *testing.T) {
	expectCleanExit(t, "OrderedMap", func(ctx context.Context, in <-chan int) []<-chan int {
		return []<-chan int{OrderedMap(ctx, in, 2, 3, timesTen)}
	})
	expectExitAfterSlowCalls(t, "OrderedMap", func(ctx context.Context, in <-chan int, f func(int) int) {
		OrderedMap(ctx, in, 2, 3, f)
	})
}

func TestOrderedMapLeavesNoGapWhenCanceled(t *testing.T) {
	turns.Explore(t, 200, func(t *testing.T) {
		ctx, cancel := context.WithCancel(background)
		defer cancel()
		const what = "OrderedMap of 1 to 6 with f(n) = 10n, canceled during f(4)"
		results := turns.Drain(t, what, OrderedMap(ctx, turns.Filled(1, 2, 3, 4, 5, 6), 3, 5, func(n int) int {
			if n == 4 {
				cancel()
			}
			return timesTen(n)
		}))
		check.Equal(t, what, results, []int{10, 20, 30, 40, 50, 60}[:min(len(results), 6)])
	})
}

var errInvalid = errors.New("invalid line")

func fail(context.Context) error { return errInvalid }

func untilCanceled(ctx context.Context) error {
	<-ctx.Done()
	return io.ErrClosedPipe
}

func TestRunAllRunsJobsConcurrently(t *testing.T) {
	turns.Explore(t, 2, func(t *testing.T) {
		var gates turns.Gates[int]
		var jobs []func(context.Context) error
		for n := range 70 {
			jobs = append(jobs, func(ctx context.Context) error {
				gates.Pass(n % 2)
				return ctx.Err()
			})
		}
		call := turns.Start(func() error { return RunAll(background, jobs...) })
		check.Equal(t, "how many of 70 jobs run at once", len(gates.Arrivals()), 70)
		gates.Open(0)
		turns.Stall()
		call.Blocks(t, "RunAll while half of its jobs are running")
		gates.Open(1)
		check.NoError(t, "RunAll of jobs that only fail if they are canceled", call.Wait())
		check.NoError(t, "RunAll without jobs", RunAll(background))
	})
}

func TestRunAllWaitsAfterAnError(t *testing.T) {
	turns.Explore(t, 30, func(t *testing.T) {
		cleanup := make(chan error)
		call := turns.Start(func() error {
			return RunAll(background, fail, fail, func(context.Context) error { return <-cleanup })
		})
		turns.Stall()
		call.Blocks(t, "RunAll after two jobs failed, while the third hasn't returned")
		close(cleanup)
		check.ErrorIs(t, "RunAll after the third job succeeded", call.Wait(), errInvalid)
	})
}

func TestRunAllReturnsTheErrorThatCausedTheCancellation(t *testing.T) {
	turns.Explore(t, 200, func(t *testing.T) {
		const what = "RunAll, if one job fails and two others fail once they are canceled"
		err := RunAll(background, untilCanceled, fail, untilCanceled)
		check.ErrorIs(t, what, err, errInvalid)
		if errors.Is(err, io.ErrClosedPipe) {
			check.Fail(t, what, "only the first error", check.Show(err))
		}
	})
}

func TestRunAllPassesOnCancellation(t *testing.T) {
	turns.Explore(t, 20, func(t *testing.T) {
		ctx, cancel := context.WithCancel(background)
		call := turns.Start(func() error { return RunAll(ctx, untilCanceled) })
		turns.Settle()
		cancel()
		check.ErrorIs(t, "RunAll, if a job fails because ctx is canceled", call.Wait(), io.ErrClosedPipe)
		check.ErrorIs(t, "RunAll of a failing job, with a canceled ctx", RunAll(ctx, fail), errInvalid)
		check.ErrorIs(t, "RunAll of a job that returns ctx.Err()", RunAll(ctx, context.Context.Err), context.Canceled)
		check.NoError(t, "RunAll of a job that succeeds, with a canceled ctx",
			RunAll(ctx, func(context.Context) error { return nil }))
	})
}

func timesTen(n int) int { return 10 * n }

func gated(gates *turns.Gates[int]) func(int) int {
	return func(n int) int {
		gates.Pass(n)
		return timesTen(n)
	}
}

// taken returns how many values are missing from a channel that was full, after a long wait.
func taken(in chan int) int {
	turns.Stall()
	return cap(in) - len(in)
}

// expectCleanExit checks rules 1, 5 and 6 for one stage.
func expectCleanExit(t *testing.T, name string, start func(context.Context, <-chan int) []<-chan int) {
	turns.Explore(t, 10, func(t *testing.T) {
		for _, count := range []int{0, 1, 2, 3, 9} {
			ctx, cancel := context.WithCancel(background)
			in := make(chan int, count)
			for n := range count {
				in <- n
			}
			outputs := start(ctx, in)
			turns.Settle()
			cancel()
			when := fmt.Sprintf("after canceling %s, with no reader and an open input of length %d", name, count)
			turns.NoLeaks(t, when)
			for _, out := range outputs {
				check.Equal(t, "the capacity of "+name+"'s output", cap(out), 0)
				turns.Closed(t, "the output "+when, out)
			}
		}
		for _, out := range start(background, turns.Filled[int]()) {
			turns.Closed(t, name+"'s output for an empty, closed input", out)
		}
	})
	turns.Explore(t, 100, func(t *testing.T) {
		in := make(chan int, 4)
		for n := range cap(in) {
			in <- n
		}
		turns.CancelDuring(t, "reading "+name+"'s output to its end", func(ctx context.Context) error {
			for _, out := range start(ctx, in) {
				for range out {
					turns.Yield()
				}
			}
			return ctx.Err()
		}, context.Canceled)
	})
}

// expectExitAfterSlowCalls checks rule 6 for a stage that is canceled while f is running.
func expectExitAfterSlowCalls(t *testing.T, name string, start func(context.Context, <-chan int, func(int) int)) {
	turns.Explore(t, 20, func(t *testing.T) {
		ctx, cancel := context.WithCancel(background)
		var gates turns.Gates[int]
		start(ctx, turns.Filled(0, 0, 0, 0), gated(&gates))
		turns.Settle()
		cancel()
		turns.Settle()
		gates.Open(0)
		turns.NoLeaks(t, "after "+name+" was canceled during slow calls of f, which have now returned")
	})
}
