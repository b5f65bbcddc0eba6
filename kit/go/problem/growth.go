package problem

import (
	"fmt"
	"io"
	"iter"
	"math"
	"math/rand/v2"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"kit/events"
)

// practice_growth.py and counted::growth follow the same method, which the authoring guide describes
// under "Judging growth".
const (
	// slack is how many times longer than its complexity predicts a call may take.
	slack = 10
	// smallInputs is the number of inputs that the prediction is based on.
	smallInputs = 5
	// scaleDown divides both sizes at first, which stops a very slow answer early.
	scaleDown = 16
	// minRatio is how many times as large as a small input the large one stays.
	minRatio = 16
	// smallest is the size below which a call's time says nothing about the algorithm.
	smallest = 16

	// minLimit is two ticks of the coarsest CPU clock.
	minLimit = 32 * time.Millisecond
	// budget is the predicted time above which the large input gets smaller.
	budget = 400 * time.Millisecond
)

// A Complexity is a rule on time: its name in a failure, and the work that it allows for a size.
type Complexity struct {
	Name string
	Work func(n float64) float64
}

// The usual rules. Those that are per call are for a sequence of calls whose length is the size.
var (
	LogN            = Complexity{"O(log n)", math.Log2}
	Linear          = Complexity{"O(n)", func(n float64) float64 { return n }}
	NLogN           = Complexity{"O(n log n)", func(n float64) float64 { return n * math.Log2(n) }}
	Quadratic       = Complexity{"O(n²)", func(n float64) float64 { return n * n }}
	ConstantPerCall = Complexity{"O(1) per call", Linear.Work}
	LogNPerCall     = Complexity{"O(log n) per call", NLogN.Work}
)

// QuadraticWithOverhead is like [Quadratic], for small inputs of 60 to 100 elements. Much of the time for
// such an input is a fixed cost per call, and scaling that up too would leave enough time for a cubic answer.
var QuadraticWithOverhead = Complexity{Quadratic.Name, func(n float64) float64 { return n*n + 5_000 }}

// Growth yields several sizes from small to large, each with its own generator. The loop's body builds
// inputs of that size, and makes the same calls with [Function.Large] or [LargeSequence] each time. The
// test fails if a call's time grows much faster than rule. unit is what the size counts.
//
//	for rng, size := range problem.Growth(t, problem.Linear, 1_000, 128_000, "values") {
//		values := problem.Ints(rng, size, 1, 9)
//		total.Large(t, values).Returns(problem.Sum(values))
//	}
func Growth(t testing.TB, rule Complexity, small, large int, unit string) iter.Seq2[*rand.Rand, int] {
	return func(yield func(*rand.Rand, int) bool) {
		t.Helper()
		var seed uint64
		g := growth{rule, unit, func(size int, next *trial) {
			seed++
			currentTrial = next
			defer func() { currentTrial = nil }()
			if !yield(rand.New(rand.NewPCG(seed, 0)), size) || len(next.times) == 0 {
				t.Fatal("a loop over Growth must call Large or LargeSequence, and can't end early")
			}
		}}

		if failure := g.check(small, large); failure != "" {
			abortForGrowth(t, os.Stdout, failure)
		}
	}
}

func abortForGrowth(t testing.TB, stdout io.Writer, message string) {
	t.Helper()
	events.Report(t, events.Facts{Quote: message, Kind: events.WorkLimit})
	abort(t, stdout, message)
}

type growth struct {
	rule Complexity
	unit string
	// run runs the test's body once.
	run func(size int, next *trial)
}

// check returns the failure, or an empty string.
func (g growth) check(small, large int) string {
	if small/scaleDown >= smallest {
		if failure := g.confirmed(small/scaleDown, large/scaleDown); failure != "" {
			return failure
		}
	}
	return g.confirmed(small, large)
}

// confirmed returns a failure only if a second attempt confirms it.
func (g growth) confirmed(small, large int) string {
	if g.attempt(small, large, &trial{}) == "" {
		return ""
	}
	return g.attempt(small, large, &trial{isLast: true})
}

func (g growth) attempt(small, large int, final *trial) string {
	costs := g.costs(small)
	if slices.Contains(costs, 0) {
		// The clock is too coarse for the small inputs, so they predict nothing.
		return ""
	}

	var total float64
	for _, cost := range costs {
		total += cost
	}
	for g.predict(total, large) > budget && large/2 >= minRatio*small {
		large /= 2
	}

	for _, cost := range costs {
		expected := g.predict(cost, large)
		limit := max(minLimit, slack*expected)
		final.limits = append(final.limits, allowance{limit, fmt.Sprintf(
			"The time grows too fast.\n%9s %s: %s\n%9s %s: over %s\n%s would take about %s.",
			withCommas(small), g.unit, milliseconds(g.predict(cost, small)),
			withCommas(large), g.unit, milliseconds(limit),
			g.rule.Name, milliseconds(expected),
		)})
	}
	g.run(large, final)
	return final.failure
}

// costs returns each call's median time for one unit of work, in nanoseconds.
func (g growth) costs(small int) []float64 {
	var byCall [][]float64
	// No two inputs are the same, because a cache or the branch predictor would remember them.
	for size := small; size < small+smallInputs; size++ {
		// Reusing memory avoids page faults, which would inflate the limit for an answer that allocates a lot.
		runtime.GC()
		var sample trial
		g.run(size, &sample)
		for i, elapsed := range sample.times {
			if i == len(byCall) {
				byCall = append(byCall, nil)
			}
			byCall[i] = append(byCall[i], float64(elapsed)/g.rule.Work(float64(size)))
		}
	}

	return Slice(len(byCall), func(i int) float64 {
		slices.Sort(byCall[i])
		return byCall[i][len(byCall[i])/2]
	})
}

func (g growth) predict(cost float64, size int) time.Duration {
	return time.Duration(cost * g.rule.Work(float64(size)))
}

func milliseconds(d time.Duration) string {
	value := d.Seconds() * 1000
	if value >= 10 {
		return withCommas(int(math.Round(value))) + " ms"
	}
	decimals := 1 - int(math.Floor(math.Log10(max(value, 0.001))))
	return strconv.FormatFloat(value, 'f', decimals, 64) + " ms"
}

// A trial is one run of a test's body. It has a limit for each call, unless the input is small.
type trial struct {
	limits []allowance
	// isLast means that no other attempt follows if this one fails.
	isLast  bool
	times   []time.Duration
	failure string
}

type allowance struct {
	limit time.Duration
	// exceeded is the failure, without the input.
	exceeded string
}

var currentTrial *trial

// supervise times a call, and replaces its fixed time limit.
func (tr *trial) supervise(t testing.TB, describe func(overLimit bool) expectation, work func()) {
	t.Helper()
	var elapsed, user time.Duration
	timed := func() {
		userStart, systemStart := cpuTimes()
		start := wallTime()
		work()
		elapsed = wallTime() - start
		userEnd, systemEnd := cpuTimes()

		// A busy machine lengthens the wall-clock time, and a coarse CPU clock shows 0 or too much.
		user = userEnd - userStart
		if cpu := user + systemEnd - systemStart; cpu > 0 {
			elapsed = min(elapsed, cpu)
		}
	}

	if len(tr.times) >= len(tr.limits) {
		enforce(t, large, describe, timed)
		tr.times = append(tr.times, elapsed)
		return
	}

	allowed := tr.limits[len(tr.times)]
	tooSlow := func() string {
		input, _, _ := strings.Cut(describe(true).input, "\n")
		return allowed.exceeded + "\ninput: " + input
	}
	l := large
	l.cpu = allowed.limit
	l.tooSlow = &tooSlow
	if !tr.isLast {
		// A goroutine that was stopped can't be timed again. A call therefore goes on past its limit, until
		// it either returns and gets another attempt, or has taken longer than noise could explain.
		l.cpu += min(max(2*allowed.limit, small.cpu), 2*time.Second)
	}
	enforce(t, l, describe, timed)

	tr.times = append(tr.times, elapsed)
	if min(elapsed, user) > allowed.limit && tr.failure == "" {
		tr.failure = tooSlow()
	}
}
