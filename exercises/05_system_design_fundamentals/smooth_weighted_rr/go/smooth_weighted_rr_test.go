package balancer_test

import (
	"cmp"
	"slices"
	"testing"

	. "exercises/05_system_design_fundamentals/smooth_weighted_rr/go"
	"kit/check"
)

func TestInterleavesServersByWeight(t *testing.T) {
	start(t, 2, 1).pick(3)
	start(t, 5, 1, 1).pick(14)
	start(t, 999_999, 1_000_000, 70_000).pick(5000)
}

func TestTiesGoToTheLowestNumber(t *testing.T) { start(t, 1, 1, 1).pick(30) }

func TestWithoutAnEligibleServerPickFails(t *testing.T) {
	start(t).pick(1)
	start(t, 0, 0).pick(1)
}

func TestAServerThatIsDownHasNoShare(t *testing.T) {
	start(t, 5, 3, 1).setUp(0, false).pick(7).setUp(0, true).pick(9)
}

func TestAChangeTakesEffectImmediately(t *testing.T) {
	start(t, 1, 1, 1).pick(1).setWeight(2, 2).pick(5).setUp(1, false).pick(1).setWeight(1, 4).pick(3)
}

func TestAnUnchangedValueIsANoOp(t *testing.T) {
	start(t, 1, 1, 1).pick(1).setUp(0, true).pick(1).setWeight(0, 1).pick(1)
}

func TestBalancersAreIndependent(t *testing.T) {
	weights := []int{2, 1}
	first, second := start(t, weights...), start(t, weights...)
	first.setWeight(0, 0).pick(1)
	second.history.Add("SetWeight(0, 0) on another balancer from the same slice")
	second.pick(3)
}

func TestMatchesTheModelOnRandomCalls(t *testing.T) {
	for rng, size := range check.Cases(300, 30) {
		p := start(t, rng.Perm(8)[:1+rng.IntN(5)]...)
		for range size {
			switch server := rng.IntN(len(p.weights)); rng.IntN(4) {
			case 0:
				p.setUp(server, rng.IntN(3) > 0)
			case 1:
				p.setWeight(server, rng.IntN(5))
			default:
				p.pick(1 + rng.IntN(9))
			}
		}
	}
}

// A pair applies each call to a balancer and to a model that counts requests.
type pair struct {
	t        *testing.T
	history  check.History
	balancer *Balancer
	weights  []int
	down     map[int]bool
	received map[int]int64
}

func start(t *testing.T, weights ...int) *pair {
	p := &pair{t: t, weights: slices.Clone(weights), down: map[int]bool{}, received: map[int]int64{}}
	defer check.ReportPanic(t, p.history.Add("New(%s)", check.Show(weights)))
	p.balancer = New(weights)
	return p
}

func (p *pair) next() any {
	total, requests := int64(0), int64(1)
	var eligible []int
	for i, weight := range p.weights {
		if weight > 0 && !p.down[i] {
			eligible, total, requests = append(eligible, i), total+int64(weight), requests+p.received[i]
		}
	}
	if eligible == nil {
		return false
	}
	deficit := func(i int) int64 { return requests*int64(p.weights[i]) - p.received[i]*total }
	best := slices.MaxFunc(eligible, func(i, j int) int { return cmp.Compare(deficit(i), deficit(j)) })
	p.received[best]++
	return best
}

func (p *pair) pick(count int) *pair {
	what := p.history.Add("%d x Pick()", count)
	defer check.ReportPanic(p.t, what)
	actual, expected := make([]any, count), make([]any, count)
	for i := range count {
		actual[i], expected[i] = false, p.next()
		if server, ok := p.balancer.Pick(); ok {
			actual[i] = server
		}
	}
	check.Equal(p.t, "the servers from "+what, actual, expected)
	return p
}

func (p *pair) setUp(server int, up bool) *pair {
	defer check.ReportPanic(p.t, p.history.Add("SetUp(%d, %t)", server, up))
	if p.balancer.SetUp(server, up); p.down[server] == up {
		p.down[server] = !up
		clear(p.received)
	}
	return p
}

func (p *pair) setWeight(server, weight int) *pair {
	defer check.ReportPanic(p.t, p.history.Add("SetWeight(%d, %d)", server, weight))
	if p.balancer.SetWeight(server, weight); p.weights[server] != weight {
		p.weights[server] = weight
		clear(p.received)
	}
	return p
}
