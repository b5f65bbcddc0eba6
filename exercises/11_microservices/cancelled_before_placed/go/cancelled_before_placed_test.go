package payments_test

import (
	"cmp"
	"fmt"
	"testing"

	. "exercises/11_microservices/cancelled_before_placed/go"
	"kit/check"
)

func TestAnOrderIsChargedOnce(t *testing.T) {
	checkEvents(t, placed{7, 30}, placed{7, 30}, placed{8, 30}, placed{7, 30})
}

func TestAChargeIsRefundedOnce(t *testing.T) {
	checkEvents(t, placed{7, 30}, canceled(7), canceled(7))
	checkEvents(t, placed{7, 0}, placed{7, 0}, canceled(7), canceled(7))
}

func TestACanceledOrderIsNeverCharged(t *testing.T) {
	checkEvents(t, canceled(8), placed{8, 30}, placed{8, 30}, canceled(8))
	checkEvents(t, placed{7, 30}, canceled(7), placed{7, 30})
}

func TestMatchesTheModelOnRandomEvents(t *testing.T) {
	for rng, size := range check.Cases(300, 20) {
		var events []any
		for range size {
			order, cents := check.Pick[int64](rng, 0, 1, 2, 1<<32+1), check.Pick[int64](rng, 0, 30, 1<<53+1)
			events = append(events, check.Pick[any](rng, placed{order, cents}, canceled(order)))
		}
		checkEvents(t, events...)
	}
	var events []any
	for order := range int64(2000) {
		events = append(events, canceled(order))
	}
	checkEvents(t, append(events, placed{0, 30})...)
}

type (
	placed   struct{ order, cents int64 }
	canceled int64
)

func checkEvents(t *testing.T, events ...any) {
	var history check.History
	defer history.ReportPanic(t)
	show := func(cents int64, ok bool) string { return fmt.Sprintf("%d, %t", cents, ok) }
	p, seen, refunds := New(), map[int64]bool{}, map[int64]string{}
	for _, event := range events {
		what, actual, expected := "", "", show(0, false)
		switch e := event.(type) {
		case placed:
			what, actual = history.Add("OnPlaced(%d, %d)", e.order, e.cents), show(p.OnPlaced(e.order, e.cents))
			if !seen[e.order] {
				expected = show(e.cents, true)
				seen[e.order], refunds[e.order] = true, expected
			}
		case canceled:
			order := int64(e)
			what, actual = history.Add("OnCanceled(%d)", order), show(p.OnCanceled(order))
			expected = cmp.Or(refunds[order], expected)
			seen[order], refunds[order] = true, ""
		}
		if actual != expected {
			check.Fail(t, what, expected, actual)
		}
	}
}
