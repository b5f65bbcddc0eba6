package balancer_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	. "exercises/11_microservices/service_discovery_client/go"
	"kit/check"
)

var errRefused = errors.New("connection refused")

func TestPickFailsWithoutAList(t *testing.T) {
	defer check.ReportPanic(t, "Pick without a list")
	for _, c := range []*client{newClient(t), newClient(t).update(1, "")} {
		_, _, err := c.resolver.Pick()
		check.ErrorIs(t, c.history.Add("Pick without a list"), err, ErrNoInstances)
	}
}

func TestEmptyAndStaleListsAreIgnored(t *testing.T) {
	newClient(t).update(0, "a").probe().update(0, "b").probe().update(9, "").probe().update(5, "c").probe()
	newClient(t).update(5, "a").update(3, "b").update(4, "c").update(5, "d").probe()
	newClient(t).update(1, "a").update(5, "a").update(4, "b").probe().update(1<<63, "c").probe()
}

func TestPickTakesTheLessBusyOfTwoRandomChoices(t *testing.T) {
	for _, list := range []string{"a b", "a b c", "c a b d e"} {
		c := newClient(t).update(1, list)
		c.picks = 10_000
		calls := c.probe().start(3, "a")
		c.probe().start(2, "b")
		c.probe().end(calls[:1], nil).probe().end(calls[1:], errRefused).probe()
	}
}

func TestFiveConsecutiveFailuresEjectAnInstance(t *testing.T) {
	c := newClient(t).update(1, "a b").fail(4, "a")
	c.end(c.start(1, "a"), nil).fail(4, "a").probe().end(c.start(1, "b"), nil).fail(1, "a").probe()
}

func TestATimeoutIsAFailureButACancellationIsNot(t *testing.T) {
	c := newClient(t).update(1, "a b")
	c.end(c.start(5, "a"), fmt.Errorf("send: %w", context.Canceled)).probe()
	c.end(c.start(5, "a"), context.DeadlineExceeded).probe()
}

func TestEachEjectionLasts30SecondsLonger(t *testing.T) {
	c := newClient(t).update(1, "a b")
	for n := range time.Duration(25) {
		calls := c.start(5, "a")
		c.wait(time.Second).end(calls, errRefused).wait((n+1)*30*time.Second - 1).probe().wait(1).probe()
		c.end(c.start(1, "a"), nil)
	}
}

func TestOutcomesDuringAnEjectionAreIgnored(t *testing.T) {
	c := newClient(t).update(1, "a b")
	calls := c.start(13, "a")
	c.end(calls[:5], errRefused).wait(10*time.Second).end(calls[5:6], nil).end(calls[6:12], errRefused).probe()
	c.wait(20*time.Second).probe().end(calls[12:], errRefused).fail(3, "a").probe().fail(1, "a").probe()
}

func TestACallThatStartsDuringAnEjectionCountsIfItEndsAfterIt(t *testing.T) {
	c := newClient(t).update(1, "a b").fail(5, "a").fail(5, "b")
	calls := c.start(5, "a")
	c.wait(30*time.Second).end(calls, errRefused).probe()
}

func TestPanicModeStartsWhenMoreThanHalfAreEjected(t *testing.T) {
	newClient(t).update(1, "a").fail(5, "a").probe()
	newClient(t).update(1, "a b").fail(5, "a").probe().fail(5, "b").probe()
	for _, list := range []string{"a b c", "a b c d", "a b c d e"} {
		c := newClient(t).update(1, list).fail(5, "a").wait(10*time.Second).fail(5, "b").probe()
		c.fail(5, "c").probe().fail(5, "a").wait(20 * time.Second).probe()
	}
}

func TestAnAddressThatStaysKeepsItsState(t *testing.T) {
	c := newClient(t).update(1, "a b").fail(4, "a")
	calls := c.start(1, "a")
	c.update(2, "c b a").probe().end(calls, errRefused).update(3, "b a").probe()
	c.wait(30*time.Second).fail(5, "a").wait(30 * time.Second).probe()
}

func TestARemovedAddressIsForgotten(t *testing.T) {
	c := newClient(t).update(1, "a b")
	calls := c.start(6, "a")
	c.update(2, "b").end(calls[:1], nil).update(3, "a b").probe().end(calls[1:], errRefused).probe()
	c.fail(5, "a").update(4, "b").update(5, "a b").probe().fail(5, "a").wait(30 * time.Second).probe()
}

func TestMatchesTheModelOnRandomCalls(t *testing.T) {
	for rng, size := range check.Cases(60, 50) {
		c := newClient(t).update(1, "a b c")
		var open [][]call
		for range size {
			switch n := rng.IntN(8); {
			case n == 0:
				c.update(c.index+rng.Uint64N(2), check.Pick(rng, "", "b a", "a b c", "d c b", "a b c d"))
			case n == 1:
				c.wait(check.Pick(rng, 15*time.Second, 30*time.Second))
			case n == 2:
				c.probe()
			case n < 5 || len(open) == 0:
				open = append(open, c.start(2+rng.IntN(4), check.Pick(rng, c.candidates()...)))
			default:
				c.end(open[0], check.Pick(rng, nil, errRefused, errRefused, errRefused))
				open = open[1:]
			}
		}
	}
}

type backend struct {
	inFlight, failures, ejections int
	until                         time.Duration
}

type call struct {
	address string
	backend *backend
	done    func(error)
}

// A client compares a resolver with a model.
type client struct {
	t        *testing.T
	resolver *Resolver
	now      time.Duration
	index    uint64
	backends map[string]*backend
	picks    int
	history  check.History
}

func newClient(t *testing.T) *client {
	c := &client{t: t, picks: 1000}
	clock := func() time.Time { return time.Unix(1_750_000_000, 4e8).Add(c.now) }
	c.resolver = New(clock, rand.New(rand.NewPCG(1, 2)))
	return c
}

func (c *client) update(index uint64, list string) *client {
	defer c.history.ReportPanic(c.t)
	addresses := strings.Fields(list)
	if list != "" && (c.backends == nil || index > c.index) {
		next := map[string]*backend{}
		for _, address := range addresses {
			next[address] = cmp.Or(c.backends[address], &backend{})
		}
		c.index, c.backends = index, next
	}
	c.history.Add("Update(%d, [%s])", index, list)
	c.resolver.Update(index, addresses)
	for i := range addresses {
		addresses[i] = "(what the caller of Update later stored in its slice)"
	}
	return c
}

func (c *client) wait(d time.Duration) *client {
	c.history.Add("%v pass", d)
	c.now += d
	return c
}

func (c *client) candidates() []string {
	all := slices.Sorted(maps.Keys(c.backends))
	healthy := slices.DeleteFunc(slices.Clone(all), func(a string) bool { return c.now < c.backends[a].until })
	if ejected := len(all) - len(healthy); ejected > len(healthy) {
		return all
	}
	return healthy
}

func (c *client) pick(what string, candidates []string) call {
	defer check.ReportPanic(c.t, what)
	address, done, err := c.resolver.Pick()
	check.NoError(c.t, what, err)
	if !slices.Contains(candidates, address) {
		check.Fail(c.t, what, "only picks among "+check.Show(candidates), "a pick of "+check.Show(address))
	}
	return call{address, c.backends[address], done}
}

// start picks until count calls to address are in flight, and then cancels the others.
func (c *client) start(count int, address string) (calls []call) {
	defer c.history.ReportPanic(c.t)
	what, candidates := c.history.Add("%d calls to %s start", count, address), c.candidates()
	for range 2000 {
		if picked := c.pick(what, candidates); picked.address != address {
			defer picked.done(context.Canceled)
		} else if calls = append(calls, picked); len(calls) == count {
			picked.backend.inFlight += count
			return calls
		}
	}
	check.Fail(c.t, what, address+" is a candidate", "2,000 picks weren't enough to start those calls")
	return nil
}

func (c *client) end(calls []call, err error) *client {
	defer c.history.ReportPanic(c.t)
	c.history.Add("%d x done(%v) for %s", len(calls), err, calls[0].address)
	for _, call := range calls {
		call.done(err)
		switch b := call.backend; {
		case c.now < b.until || errors.Is(err, context.Canceled):
		case err == nil:
			b.failures = 0
		case b.failures < 4:
			b.failures++
		default:
			b.failures, b.ejections = 0, b.ejections+1
			b.until = c.now + time.Duration(b.ejections)*30*time.Second
		}
		call.backend.inFlight--
	}
	return c
}

func (c *client) fail(count int, address string) *client {
	return c.end(c.start(count, address), errRefused)
}

// probe compares each candidate's share of the picks with its chance of winning a random pair.
func (c *client) probe() *client {
	defer c.history.ReportPanic(c.t)
	what, candidates, counts := c.history.Add("%d canceled picks", c.picks), c.candidates(), map[string]float64{}
	for range c.picks {
		picked := c.pick(what, candidates)
		picked.done(context.Canceled)
		counts[picked.address]++
	}
	if len(candidates) == 1 {
		return c
	}
	inFlight := map[string]int{}
	for _, address := range candidates {
		inFlight[address] = c.backends[address].inFlight
	}
	for _, address := range candidates {
		wins := -1 // The loop counts a tie with itself.
		for _, other := range inFlight {
			wins += 1 + cmp.Compare(other, inFlight[address])
		}
		expected := float64(wins) / float64(len(candidates)*(len(candidates)-1))
		actual := counts[address] / float64(c.picks)
		// Chance doesn't reach seven standard deviations.
		if math.Abs(actual-expected) > 7*math.Sqrt(expected*(1-expected)/float64(c.picks)) {
			what += "\nthe candidates and their calls in flight should be " + check.Show(inFlight)
			check.Fail(c.t, address+"'s share of "+what,
				fmt.Sprintf("about %.0f%%", 100*expected), fmt.Sprintf("%.0f%%", 100*actual))
		}
	}
	return c
}
