package storefront_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	. "exercises/09_programming_concepts/go_goroutine_leak/go"
	"kit/check"
	"kit/turns"
)

var errUnavailable = errors.New("service unavailable")

func TestTotalLooksUpPricesConcurrently(t *testing.T) {
	expectTotal(t, outcome{1000, nil, 1}, "tea", "milk", "tea")
	expectTotal(t, outcome{700, nil, 600}, "tea", "slow")
	expectTotal(t, outcome{0, nil, 0})
}

func TestTotalLeavesNothingAfterAnError(t *testing.T) {
	failed := outcome{0, errUnavailable, 1}
	expectTotal(t, failed, "fails", "fails", "fails")
	expectTotal(t, failed, "hangs", "fails", "hangs")
	expectTotal(t, failed, "ignores ctx", "ignores ctx", "fails")
	expectTotal(t, failed, slices.Repeat([]string{"fails"}, 150)...)
}

func TestTotalLeavesNothingAfterCancellation(t *testing.T) {
	expectTotal(t, outcome{0, context.Canceled, 5}, "ignores ctx", "ignores ctx")
	expectTotal(t, outcome{0, context.Canceled, 5}, "tea", "hangs", "hangs")
}

func TestFindStaysOnePageAhead(t *testing.T) {
	turns.Explore(t, 10, func(t *testing.T) {
		var fetched turns.Log[int]
		var searches turns.Gates[string]
		go Find(context.Background(), func(_ context.Context, number int) ([]string, error) {
			fetched.Add(number)
			if number > 4 {
				return nil, nil
			}
			return []string{fmt.Sprint(number)}, nil
		}, func(product string) bool {
			searches.Pass(product)
			return false
		})
		for page := range 5 {
			turns.Stall()
			turns.Settle()
			what := fmt.Sprintf("the pages fetched while page %d is being searched", page)
			check.AnyOrder(t, what, fetched.Events(), []int{0, 1, 2, 3, 4, 5}[:page+2])
			searches.Open(fmt.Sprint(page))
		}
	})
}

func TestFindLeavesNothingAfterAMatch(t *testing.T) {
	expectFind(t, outcome{"green tea", nil, 2}, "milk", "jam, green tea, black tea")
	expectFind(t, outcome{"tea", nil, 601}, "slow", "tea")
	expectFind(t, outcome{"tea", nil, 1}, "tea", "hangs")
	expectFind(t, outcome{"tea", nil, 1}, "tea", "ignores ctx", "ignores ctx")
}

func TestFindLeavesNothingWithoutAMatch(t *testing.T) {
	expectFind(t, outcome{"", ErrNotFound, 2}, "milk", "jam")
	expectFind(t, outcome{"", errUnavailable, 2}, "milk", "fails", "tea")
	expectFind(t, outcome{"", context.Canceled, 5}, "milk", "ignores ctx")
	expectFind(t, outcome{"", context.Canceled, 5}, "hangs")
}

func TestResultsAreRightWhenCallsEndTogether(t *testing.T) {
	price := func(_ context.Context, product string) (int, error) {
		if product == "fails" {
			return 0, errUnavailable
		}
		return 100, nil
	}
	fetch := func(_ context.Context, number int) ([]string, error) {
		if number > 0 {
			return nil, errUnavailable
		}
		return []string{"tea"}, nil
	}
	turns.Explore(t, 100, func(t *testing.T) {
		ctx := context.Background()
		total, err := Total(ctx, []string{"tea", "jam"}, price)
		check.Equal(t, "Total, if both lookups return 100 at once", outcome{total, err, 0}, outcome{200, nil, 0})
		_, err = Total(ctx, []string{"tea", "fails"}, price)
		check.ErrorIs(t, "Total, if one lookup succeeds just as the other fails", err, errUnavailable)
		_, err = Find(ctx, fetch, isTea)
		check.NoError(t, "Find, if page 0 has a match and page 1 fails at once", err)
		_, err = Find(ctx, fetch, func(string) bool { return false })
		check.ErrorIs(t, "Find, if page 0 has no match and page 1 fails at once", err, errUnavailable)
	})
}

func TestCancellationIsNeverMissed(t *testing.T) {
	expectCancellation(t, "hangs", 150)
	// A call that fails promptly wakes its caller again, which would hide a lost wakeup.
	expectCancellation(t, "ignores ctx", 300)
}

func expectCancellation(t *testing.T, behavior string, schedules int) {
	price := func(ctx context.Context, product string) (int, error) { return 0, respond(ctx, product) }
	fetch := func(ctx context.Context, _ int) ([]string, error) { return nil, respond(ctx, behavior) }
	turns.Explore(t, schedules, func(t *testing.T) {
		turns.CancelDuring(t, "Total with a backend that "+behavior, func(ctx context.Context) error {
			_, err := Total(ctx, []string{behavior, behavior}, price)
			return err
		}, context.Canceled)
		turns.CancelDuring(t, "Find with a backend that "+behavior, func(ctx context.Context) error {
			_, err := Find(ctx, fetch, isTea)
			return err
		}, context.Canceled)
		if behavior == "ignores ctx" {
			time.Sleep(2 * time.Minute)
		}
	})
}

func TestStopEndsTheRefreshLoop(t *testing.T) {
	turns.Explore(t, 10, func(t *testing.T) {
		var times turns.Log[float64]
		start := time.Now()
		stop := KeepFresh(time.Minute, func() {
			times.Add(time.Since(start).Seconds())
			time.Sleep(time.Second)
		})
		time.Sleep(150 * time.Second)
		turns.Go(stop).Returns(t, "stop between two refreshes")
		turns.NoLeaks(t, "after stop")
		time.Sleep(time.Hour)
		check.Equal(t, "the seconds at which refresh ran, with an interval of 60 and a stop at 150",
			times.Events(), []float64{60, 120})
	})
}

func TestStopWaitsForARefreshInProgress(t *testing.T) {
	turns.Explore(t, 10, func(t *testing.T) {
		finish := make(chan struct{})
		stop := KeepFresh(time.Minute, func() { <-finish })
		time.Sleep(90 * time.Second)
		first := turns.Go(stop)
		turns.Stall()
		first.Blocks(t, "stop during a refresh")
		second := turns.Go(stop)
		second.Blocks(t, "a second stop during the same refresh")
		close(finish)
		first.Returns(t, "stop after the refresh has finished")
		second.Returns(t, "the second stop after the refresh has finished")
	})
}

func TestStopCanRaceWithItselfAndWithATick(t *testing.T) {
	turns.Explore(t, 300, func(t *testing.T) {
		var stopped, late atomic.Bool
		stop := KeepFresh(time.Minute, func() {
			turns.Yield()
			late.Store(stopped.Load())
		})
		stopAndRecord := func() {
			stop()
			stopped.Store(true)
		}
		time.Sleep(time.Minute)
		turns.Together(stopAndRecord, stopAndRecord)
		stop()
		turns.NoLeaks(t, "after three calls to stop")
		check.Equal(t, "whether refresh ran after stop had returned", late.Load(), false)
	})
}

// respond simulates a backend call that behaves as its name says.
func respond(ctx context.Context, name string) error {
	switch name {
	case "hangs":
		return turns.Sleep(ctx, time.Hour)
	case "ignores ctx":
		time.Sleep(time.Minute)
		return nil
	case "slow":
		return turns.Sleep(ctx, 10*time.Minute)
	case "fails":
		return cmp.Or(turns.Sleep(ctx, time.Second), errUnavailable)
	default:
		return turns.Sleep(ctx, time.Second)
	}
}

type outcome struct {
	Result  any
	Err     error
	Seconds float64
}

// expect checks a call's outcome and looks for leaks. If it expects a cancellation, it causes one.
func expect(t *testing.T, what string, expected outcome, call func(context.Context) (any, error)) {
	if expected.Err == context.Canceled {
		what += fmt.Sprintf(", canceled after %v s", expected.Seconds)
	}
	turns.Explore(t, 10, func(t *testing.T) {
		ctx, cancel := turns.WithCancel(context.Background())
		defer cancel()
		if expected.Err == context.Canceled {
			time.AfterFunc(time.Duration(expected.Seconds)*time.Second, cancel)
		}
		start := time.Now()
		result, err := call(ctx)
		check.Equal(t, what, outcome{result, err, time.Since(start).Seconds()}, expected)
		if strings.Contains(what, "ignores ctx") {
			time.Sleep(time.Minute)
		}
		turns.NoLeaks(t, "after "+what)
	})
}

func expectTotal(t *testing.T, expected outcome, cart ...string) {
	what := "Total of " + check.Show(cart)
	if len(cart) > 3 {
		what = fmt.Sprintf("Total of %s and %d more products", check.Show(cart[:3]), len(cart)-3)
	}
	expect(t, what, expected, func(ctx context.Context) (any, error) {
		return Total(ctx, cart, func(ctx context.Context, product string) (int, error) {
			return 100 * len(product), respond(ctx, product)
		})
	})
}

func isTea(product string) bool { return strings.HasSuffix(product, "tea") }

func expectFind(t *testing.T, expected outcome, pages ...string) {
	expect(t, "Find of tea in the pages "+check.Show(pages), expected, func(ctx context.Context) (any, error) {
		return Find(ctx, func(ctx context.Context, number int) ([]string, error) {
			if number >= len(pages) {
				return nil, nil
			}
			return strings.Split(pages[number], ", "), respond(ctx, pages[number])
		}, isTea)
	})
}
