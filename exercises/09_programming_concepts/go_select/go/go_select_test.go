package telemetry_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "exercises/09_programming_concepts/go_select/go"
	"kit/check"
	"kit/turns"
)

func TestTrySendOnlySendsIfThereIsRoom(t *testing.T) {
	turns.Explore(t, 5, func(t *testing.T) {
		try := func(what string, ch chan int, value int, expected bool) {
			call := turns.Start(func() bool { return TrySend(ch, value) })
			check.Equal(t, what, call.Returns(t, what), expected)
		}
		buffered, unbuffered := make(chan int, 1), make(chan int)
		try("TrySend of 1 into an empty buffer", buffered, 1, true)
		try("TrySend of 2 into a full buffer", buffered, 2, false)
		turns.Receives(t, "the value in the buffer", buffered, 1)
		try("TrySend on an unbuffered channel without a receiver", unbuffered, 3, false)
		receiver := turns.Start(func() int { return <-unbuffered })
		turns.Settle()
		try("TrySend on an unbuffered channel with a waiting receiver", unbuffered, 4, true)
		check.Equal(t, "the value received", receiver.Wait(), 4)
	})
}

func TestTrySendCompetesForTheLastSlot(t *testing.T) {
	turns.Explore(t, 100, func(t *testing.T) {
		ch := make(chan int, 1)
		var a, b bool
		turns.Together(func() { a = TrySend(ch, 1) }, func() { b = TrySend(ch, 2) })
		if a == b {
			check.Fail(t, "two racing calls of TrySend, with one free slot", "one true and one false", fmt.Sprint(a, " and ", b))
		}
	})
}

func TestReceiveWithinReturnsWhatHappensFirst(t *testing.T) {
	type outcome struct {
		Value int
		Err   error
		After time.Duration
	}
	turns.Explore(t, 5, func(t *testing.T) {
		ch := make(chan int, 1)
		expect := func(situation string, expected outcome) {
			start := time.Now()
			value, err := ReceiveWithin(ch, 5*time.Second)
			check.Equal(t, "ReceiveWithin(ch, 5s) "+situation, outcome{value, err, time.Since(start)}, expected)
		}
		ch <- 0
		expect("with 0 in the buffer", outcome{})
		expect("on an idle channel", outcome{0, ErrTimeout, 5 * time.Second})
		time.AfterFunc(5*time.Second-1, func() { ch <- 7 })
		expect("when 7 arrives just in time", outcome{7, nil, 5*time.Second - 1})
		time.AfterFunc(time.Second, func() { close(ch) })
		expect("when the channel is closed after 1s", outcome{0, ErrClosed, time.Second})
		expect("on a closed channel", outcome{0, ErrClosed, 0})
	})
}

func TestReceiveWithinCompetesForTheLastValue(t *testing.T) {
	turns.Explore(t, 100, func(t *testing.T) {
		ch := make(chan int, 1)
		ch <- 7
		var a, b int
		turns.Together(func() { a, _ = ReceiveWithin(ch, time.Second) },
			func() { b, _ = ReceiveWithin(ch, time.Second) })
		check.AnyOrder(t, "two racing calls of ReceiveWithin, with 7 buffered", []int{a, b}, []int{0, 7})
	})
}

func TestReceiveWithinLosesNothingAtItsDeadline(t *testing.T) {
	turns.Explore(t, 100, func(t *testing.T) {
		ch := make(chan int, 1)
		time.AfterFunc(time.Second, func() { ch <- 7 })
		value, err := ReceiveWithin(ch, time.Second)
		const what = "ReceiveWithin(ch, 1s), if 7 arrives after exactly 1s"
		if err == nil {
			check.Equal(t, what, value, 7)
			return
		}
		check.ErrorIs(t, what, err, ErrTimeout)
		time.Sleep(time.Second)
		turns.Receives(t, "ch after a timeout in "+what, ch, 7)
	})
}

type received struct {
	Value int
	OK    bool
}

func startNext(high, low chan int) *turns.Call[received] {
	return turns.Start(func() received {
		value, ok := Next(high, low)
		return received{value, ok}
	})
}

func TestNextPrefersHigh(t *testing.T) {
	turns.Explore(t, 20, func(t *testing.T) {
		high, low := turns.Filled(1), turns.Filled(2, 0)
		for i, expected := range []received{{1, true}, {2, true}, {0, true}, {0, false}} {
			what := fmt.Sprintf("call %d of Next, if high has 1, low has 2 and 0, and both are closed", i+1)
			check.Equal(t, what, startNext(high, low).Wait(), expected)
		}
	})
	turns.Explore(t, 20, func(t *testing.T) {
		high := make(chan int)
		go func() { high <- 0 }()
		turns.Settle()
		check.Equal(t, "Next, if a goroutine is sending 0 on an unbuffered high, and low has 2",
			startNext(high, turns.Filled(2)).Wait(), received{0, true})
	})
}

func TestNextCompetesForTheLastValue(t *testing.T) {
	turns.Explore(t, 100, func(t *testing.T) {
		high, low := make(chan int, 1), make(chan int, 1)
		high <- 1
		low <- 2
		a, b := startNext(high, low), startNext(high, low)
		const what = "two concurrent calls of Next, if high has 1 and low has 2"
		check.AnyOrder(t, what, []int{a.Finishes(t, what).Value, b.Finishes(t, what).Value}, []int{1, 2})
	})
}

func TestNextLosesNothingWhileValuesArrive(t *testing.T) {
	turns.Explore(t, 150, func(t *testing.T) {
		high, low := make(chan int, 1), make(chan int, 1)
		deliver := func(ch chan int, value int) {
			turns.Yield()
			ch <- value
			turns.Yield()
			close(ch)
		}
		var values []int
		turns.Together(func() { deliver(high, 1) }, func() { deliver(low, 2) }, func() {
			for value, ok := Next(high, low); ok && len(values) < 3; value, ok = Next(high, low) {
				values = append(values, value)
			}
		})
		check.AnyOrder(t, "the values from Next until it returns false, while high gets 1, low gets 2, and both close",
			values, []int{1, 2})
	})
}

func TestNextWaitsForEitherChannel(t *testing.T) {
	for _, names := range [][2]string{{"high", "low"}, {"low", "high"}} {
		turns.Explore(t, 5, func(t *testing.T) {
			active, other := names[0], names[1]
			channels := map[string]chan int{"high": make(chan int), "low": make(chan int)}
			for _, state := range []string{"is idle", "is closed during the call", "is already closed"} {
				what := fmt.Sprintf("Next, if %s %s", other, state)
				call := startNext(channels["high"], channels["low"])
				if state == "is closed during the call" {
					turns.Settle()
					close(channels[other])
				}
				turns.Stall()
				call.Blocks(t, what+" and "+active+" is idle")
				what += " and 7 arrives on " + active
				turns.Send(t, what, channels[active], 7)
				check.Equal(t, what, call.Returns(t, what), received{7, true})
			}
			call := startNext(channels["high"], channels["low"])
			turns.Settle()
			close(channels[active])
			const what = "Next, when the second channel is closed too"
			check.Equal(t, what, call.Returns(t, what), received{})
		})
	}
}

// expectBatches sends each number in arrivals at that many seconds, and closes the channel at end.
func expectBatches(t *testing.T, size int, arrivals []int, end int, expected ...string) {
	turns.Explore(t, 5, func(t *testing.T) {
		in, start := make(chan int), time.Now()
		sleepUntil := func(s int) { time.Sleep(time.Duration(s)*time.Second - time.Since(start)) }
		go func() {
			for _, at := range arrivals {
				sleepUntil(at)
				in <- at
			}
			sleepUntil(end)
			close(in)
		}()
		var flushes turns.Log[string]
		Batch(in, size, 10*time.Second, func(batch []int) {
			flushes.Add(fmt.Sprint(batch, " at ", time.Since(start)))
		})
		what := fmt.Sprintf("Batch with size %d and linger 10s: values arrive at %v s, and in closes at %d s",
			size, arrivals, end)
		check.Equal(t, what, flushes.Events(), expected)
		check.Equal(t, "the time at which Batch returns", time.Since(start), time.Duration(end)*time.Second)
	})
}

func TestBatchFlushesWhenFullOrClosed(t *testing.T) {
	expectBatches(t, 2, []int{0, 1, 2, 3, 4}, 5, "[0 1] at 1s", "[2 3] at 3s", "[4] at 5s")
	expectBatches(t, 1, []int{0, 0, 3}, 4, "[0] at 0s", "[0] at 0s", "[3] at 3s")
}

func TestBatchLingersFromItsFirstValue(t *testing.T) {
	expectBatches(t, 3, []int{0, 1, 2, 5, 12, 20}, 21, "[0 1 2] at 2s", "[5 12] at 15s", "[20] at 21s")
	expectBatches(t, 9, []int{3, 7, 11, 15, 41}, 59, "[3 7 11] at 13s", "[15] at 25s", "[41] at 51s")
}

func TestBatchNeverFlushesNothing(t *testing.T) {
	expectBatches(t, 2, nil, 35)
	expectBatches(t, 2, []int{1, 2}, 35, "[1 2] at 2s")
}

func TestBatchCompetesForTheLastValue(t *testing.T) {
	turns.Explore(t, 200, func(t *testing.T) {
		in := make(chan int, 3)
		for n := range 3 {
			in <- n
		}
		var flushed turns.Log[[]int]
		for range 2 {
			go Batch(in, 9, time.Second, flushed.Add)
		}
		time.Sleep(2 * time.Second)
		check.AnyOrder(t, "the values flushed within 2s by two Batch calls on one channel, with linger 1s",
			slices.Concat(flushed.Events()...), []int{0, 1, 2})
		close(in)
	})
}

func TestBatchLosesNothingWhenEventsCoincide(t *testing.T) {
	turns.Explore(t, 100, func(t *testing.T) {
		in := make(chan int)
		go func() {
			for n := range 3 {
				in <- n
				time.Sleep(time.Second)
			}
			close(in)
		}()
		var flushed turns.Log[[]int]
		Batch(in, 2, time.Second, flushed.Add)
		const what = "Batch with size 2 and linger 1s: values arrive at [0 1 2] s, and in closes at 3 s"
		check.Equal(t, "the values flushed by "+what, slices.Concat(flushed.Events()...), []int{0, 1, 2})
		for _, batch := range flushed.Events() {
			if len(batch) == 0 || len(batch) > 2 {
				check.Fail(t, what, "batches of 1 or 2 values", check.Show(batch))
			}
		}
	})
}

func TestBatchLingersInFullAfterASlowFlush(t *testing.T) {
	turns.Explore(t, 20, func(t *testing.T) {
		in, start := make(chan int, 3), time.Now()
		for n := range 3 {
			in <- n
		}
		time.AfterFunc(time.Minute, func() { close(in) })
		var flushes turns.Log[string]
		Batch(in, 2, 10*time.Second, func(batch []int) {
			flushes.Add(fmt.Sprint(batch, " at ", time.Since(start)))
			time.Sleep(15 * time.Second)
		})
		check.Equal(t, "Batch with size 2 and linger 10s: 0, 1 and 2 are buffered, and each flush takes 15s",
			flushes.Events(), []string{"[0 1] at 0s", "[2] at 25s"})
	})
}

func TestFlushMayKeepItsBatch(t *testing.T) {
	turns.Explore(t, 5, func(t *testing.T) {
		in := make(chan int)
		go func() {
			for n, pause := range []time.Duration{0, 0, 0, time.Minute, 0, 0} {
				time.Sleep(pause)
				in <- n
			}
			close(in)
		}()
		var kept turns.Log[[]int]
		Batch(in, 2, time.Second, kept.Add)
		check.Equal(t, "the slices that flush kept, with size 2 and a long pause after the value 2",
			kept.Events(), [][]int{{0, 1}, {2}, {3, 4}, {5}})
	})
}

func TestBatchWaitsForFlush(t *testing.T) {
	turns.Explore(t, 5, func(t *testing.T) {
		in := turns.Filled(1, 2, 3)
		var flushes turns.Gates[int]
		call := turns.Go(func() { Batch(in, 2, time.Second, func(batch []int) { flushes.Pass(len(batch)) }) })
		turns.Stall()
		check.Equal(t, "the values received before the first flush returns, with size 2", 3-len(in), 2)
		flushes.Open(2)
		turns.Stall()
		call.Blocks(t, "Batch during its last flush")
		flushes.Open(1)
		call.Returns(t, "Batch after its last flush")
	})
}
