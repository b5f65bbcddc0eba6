package breaker_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	. "exercises/09_programming_concepts/breaker_state_machine/go"
	"kit/check"
	"kit/turns"
)

var errPanic = errors.New("the call panics")

var outcomes = map[string]error{
	"ok": nil, "fail": io.EOF, "timeout": context.DeadlineExceeded, "panic": errPanic,
	"canceled": fmt.Errorf("query: %w", context.Canceled),
	// A panic is a failure, whatever its value.
	"panic-with-context.Canceled": errors.Join(errPanic, context.Canceled),
	// The call goes through a second breaker.
	"inner-busy": ErrBusy, "inner-open": &OpenError{},
}

func settings(minCalls, percent, trials int) Config {
	return Config{MinCalls: minCalls, Percent: percent, Trials: trials,
		Window: time.Minute, Pause: 10 * time.Second, MaxPause: 50 * time.Second}
}

// A call is a Do whose function runs until the test ends it.
type call struct {
	verdict string
	outcome chan error
	done    chan ending
	stale   bool
}

type ending struct {
	Returned error
	Panicked any
}

func start(b *Breaker) *call {
	c, running := &call{outcome: make(chan error), done: make(chan ending)}, make(chan struct{})
	go func() {
		var err error
		defer func() { c.done <- ending{err, recover()} }()
		err = b.Do(func() error {
			running <- struct{}{}
			err := <-c.outcome
			if errors.Is(err, errPanic) {
				panic(err)
			}
			return err
		})
	}()
	select {
	case <-running:
		c.verdict = "the call runs"
	case end := <-c.done:
		var open *OpenError
		switch {
		case end.Panicked != nil:
			panic(end.Panicked)
		case errors.As(end.Returned, &open):
			c.verdict = fmt.Sprint("open for another ", time.Until(open.RetryAt))
		case errors.Is(end.Returned, ErrBusy):
			c.verdict = "ErrBusy"
		default:
			c.verdict = "the call doesn't run, and Do returns " + check.Show(end.Returned)
		}
	}
	return c
}

func (c *call) end(err error) ending {
	if c.verdict != "the call runs" {
		return ending{}
	}
	c.outcome <- err
	return <-c.done
}

// A model drives a breaker, and predicts what it does.
type model struct {
	Config
	t               *testing.T
	breaker         *Breaker
	history         check.History
	running         []*call
	calls, failures []time.Time
	pause           time.Duration
	retryAt         time.Time
}

func (m *model) start(what string) bool {
	expected := "the call runs"
	current := slices.DeleteFunc(slices.Clone(m.running), func(c *call) bool { return c.stale })
	if wait := time.Until(m.retryAt); wait > 0 {
		expected = fmt.Sprint("open for another ", wait)
	} else if m.pause > 0 && len(current) == m.Trials {
		expected = "ErrBusy"
	}
	c := start(m.breaker)
	check.Equal(m.t, what, c.verdict, expected)
	if expected != "the call runs" {
		return false
	}
	m.running = append(m.running, c)
	return true
}

func (m *model) end(what string, i int, outcome string) {
	c, err := m.running[i], outcomes[outcome]
	m.running = slices.Delete(m.running, i, i+1)
	expected := ending{Returned: err}
	if errors.Is(err, errPanic) {
		expected = ending{Panicked: err}
	}
	check.Equal(m.t, what, c.end(err), expected)
	switch {
	case c.stale || outcome == "canceled":
		return
	case m.pause == 0:
		expired := func(at time.Time) bool { return time.Since(at) >= m.Window }
		m.calls = append(slices.DeleteFunc(m.calls, expired), time.Now())
		if m.failures = slices.DeleteFunc(m.failures, expired); err != nil {
			m.failures = append(m.failures, time.Now())
		}
		if len(m.calls) < m.MinCalls || 100*len(m.failures) < m.Percent*len(m.calls) {
			return
		}
		m.pause = m.Pause
	case err == nil:
		m.pause = 0
	default:
		m.pause = min(2*m.pause, m.MaxPause)
	}
	m.calls, m.failures, m.retryAt = nil, nil, time.Now().Add(m.pause)
	for _, c := range m.running {
		c.stale = true
	}
}

// play runs a script and then one more call. A duration waits, and an outcome is a whole call.
// "start" begins a slow call, and "end:ok" ends the oldest of those with a success.
func play(t *testing.T, config Config, script string) {
	turns.Explore(t, 1, func(t *testing.T) {
		m := &model{Config: config, t: t, breaker: New(config)}
		m.history.Add("New(%+v)", config)
		for word := range strings.FieldsSeq(script + " ok") {
			if wait, err := time.ParseDuration(word); err == nil {
				m.history.Add("wait %v", wait)
				time.Sleep(wait)
			} else if outcome, ok := strings.CutPrefix(word, "end:"); ok {
				if len(m.running) > 0 {
					m.end(m.history.Add("the oldest slow call ends (%s)", outcome), 0, outcome)
				}
			} else if word == "start" {
				m.start(m.history.Add("Do(slow call)"))
			} else if what := m.history.Add("Do(%s)", word); m.start(what) {
				m.end(what, len(m.running)-1, word)
			}
		}
		for _, c := range m.running {
			c.end(nil)
		}
	})
}

func TestOpensAtTheThreshold(t *testing.T) {
	play(t, settings(4, 50, 1), "ok 1s fail 1s ok 1s fail ok 9.999999999s")
	play(t, settings(4, 50, 1), "fail fail fail ok")
	play(t, settings(3, 67, 1), "ok fail fail fail")
	for _, percent := range []int{7, 29, 57} {
		play(t, settings(100, percent, 1), strings.Repeat("fail ", percent)+strings.Repeat("ok ", 100-percent))
	}
	play(t, settings(2, 50, 1), strings.Repeat("ok ", 300)+strings.Repeat("fail ", 300))
}

func TestOpensOnErrorsAndPanicsButNotOnCancellation(t *testing.T) {
	for _, outcome := range slices.Sorted(maps.Keys(outcomes)) {
		play(t, settings(2, 100, 1), "fail "+outcome+" fail")
	}
	play(t, settings(2, 60, 1), "ok ok 30s fail fail 30s canceled")
}

func TestOldOutcomesExpire(t *testing.T) {
	play(t, settings(2, 100, 1), "fail 59.999999999s fail")
	play(t, settings(2, 100, 1), "fail 1m fail")
	play(t, settings(2, 100, 1), "ok ok ok 30s fail 30s fail")
	play(t, settings(2, 100, 1), "start 50s end:fail 50s fail")
}

func TestHalfOpenLimitsTheTrialCalls(t *testing.T) {
	play(t, settings(1, 50, 2), "fail 10s start start ok 1h ok end:canceled start ok end:ok")
}

func TestThePauseDoublesAndResets(t *testing.T) {
	play(t, settings(2, 50, 1), "fail fail 10s fail ok 20s panic ok 40s fail ok 50s ok fail fail")
	play(t, settings(2, 50, 1), "fail fail 10s ok fail")
	play(t, settings(1, 50, 1), strings.Repeat("1m fail ok ", 70))
}

func TestStaleCallsHaveNoEffect(t *testing.T) {
	for _, end := range []string{"end:ok", "end:fail", "end:canceled", "end:panic"} {
		play(t, settings(1, 50, 1), "start fail 1s "+end)
		play(t, settings(1, 50, 1), "start fail 10s start "+end)
		play(t, settings(1, 100, 2), "fail 10s start ok "+end+" fail")
		play(t, settings(1, 50, 2), "fail 10s start fail 20s start start "+end)
	}
}

func TestMatchesTheModelOnRandomScripts(t *testing.T) {
	words := strings.Fields("ok fail fail panic canceled start start start " +
		"end:ok end:fail end:canceled 5s 10s 30s")
	for rng, size := range check.Cases(150, 80) {
		script := ""
		for range size {
			script += check.Pick(rng, words...) + " "
		}
		config := settings(1+rng.IntN(4), check.Pick(rng, 1, 34, 50, 100), 1+rng.IntN(3))
		config.Window = check.Pick(rng, 15*time.Second, time.Minute)
		config.Pause = check.Pick(rng, 2500*time.Millisecond, config.Pause, config.MaxPause)
		play(t, config, script)
	}
}

func TestRacingCallsAreAtomic(t *testing.T) {
	turns.Explore(t, 300, func(t *testing.T) {
		b := New(settings(2, 100, 2))
		fail := func() { b.Do(func() error { return io.EOF }) }
		var late, x, y, z *call
		turns.Together(fail, fail, fail, func() { late = start(b) })
		check.Equal(t, "Do after 3 racing failures, with a Pause of 10s", start(b).verdict, "open for another 10s")
		time.Sleep(10 * time.Second)
		late.end(nil)
		turns.Together(func() { x = start(b) }, func() { y = start(b) }, func() { z = start(b) })
		check.AnyOrder(t, "3 calls that race for 2 trials, after a stale success",
			[]string{x.verdict, y.verdict, z.verdict}, []string{"ErrBusy", "the call runs", "the call runs"})
		turns.Together(func() { x.end(io.EOF) }, func() { y.end(io.EOF) }, func() { z.end(io.EOF) }, fail)
		check.Equal(t, "Do after 2 trial calls fail together", start(b).verdict, "open for another 20s")
		time.Sleep(20 * time.Second)
		x, y = start(b), start(b)
		turns.Together(func() { x.end(nil) }, func() { y.end(context.Canceled) },
			func() { start(b).end(context.Canceled) })
		turns.Together(fail, fail)
		check.Equal(t, "Do after a successful trial and 2 racing failures", start(b).verdict, "open for another 10s")
	})
}

// probe returns what the breaker does with a new call, and cancels the call so that it doesn't count.
func probe(b *Breaker) string {
	c := start(b)
	c.end(context.Canceled)
	return c.verdict
}

func TestOnlyTheFirstOfRacingTrialsCounts(t *testing.T) {
	turns.Atomic(t, 200, "With 3 of 5 trial calls running", func() ([]turns.Op, turns.Op) {
		b := New(settings(1, 100, 5))
		start(b).end(io.EOF)
		time.Sleep(10 * time.Second)
		trial := func(how string, err error) turns.Op {
			c := start(b)
			return turns.Do("a trial "+how+", and its caller tries again", func() string {
				c.end(err)
				return probe(b)
			})
		}
		return []turns.Op{trial("succeeds", nil), trial("fails", io.EOF), trial("panics", errPanic)},
			turns.Do("a new call", func() string { return probe(b) })
	})
}

func TestRacingStaleCallsLeaveTheTrialCountAlone(t *testing.T) {
	turns.Explore(t, 100, func(t *testing.T) {
		b := New(settings(1, 50, 2))
		x, y := start(b), start(b)
		// The first round opens the breaker, and the second reopens it.
		for range 2 {
			turns.Together(func() { x.end(io.EOF) }, func() { y.end(context.Canceled) }, func() { probe(b) })
			time.Sleep(time.Minute)
			x, y = start(b), start(b)
			check.Equal(t, "3 calls for 2 trials, once the pause is over after a failure raced with canceled calls",
				[]string{x.verdict, y.verdict, probe(b)}, []string{"the call runs", "the call runs", "ErrBusy"})
		}
		x.end(nil)
		y.end(nil)
	})
}
