package division_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/evaluate_division/go"
	"kit/check"
	"kit/problem"
)

var calcEquation = problem.Func("calcEquation", answer.UnderTest)

func returnsRates(t *testing.T, call problem.Call, expected ...float64) {
	t.Helper()
	call.Satisfies(check.Show(expected)+" (within 0.00001)", func(actual []float64) bool {
		// A very large float64 has no digits that far after the point.
		return slices.EqualFunc(actual, expected, func(a, b float64) bool { return math.Abs(a-b) <= max(1e-5, b*1e-12) })
	})
}

// pairs turns "a/b b/c" into [["a", "b"], ["b", "c"]].
func pairs(text string) [][]string {
	fractions := strings.Fields(text)
	return problem.Slice(len(fractions), func(i int) []string { return strings.Split(fractions[i], "/") })
}

func TestMultipliesAndInvertsRates(t *testing.T) {
	returnsRates(t, calcEquation.Call(t, pairs("a/b b/c"), []float64{4, 2}, pairs("a/c c/b a/a")), 8, 0.5, 1)
	returnsRates(t, calcEquation.Call(t, pairs("a/b c/b"), []float64{10_000, 3}, pairs("a/c b/b")), 10_000.0/3, 1)
}

func TestUnknownUnitsHaveNoRate(t *testing.T) {
	returnsRates(t, calcEquation.Call(t, pairs("a/b"), []float64{2}, pairs("a/x x/a x/x x/y")), -1, -1, -1, -1)
}

func TestUnconnectedUnitsHaveNoRate(t *testing.T) {
	returnsRates(t, calcEquation.Call(t, pairs("a/b c/d"), []float64{2, 3}, pairs("a/d c/d")), -1, 3)
}

func TestNamesAreOpaque(t *testing.T) {
	returnsRates(t, calcEquation.Call(t, pairs("a/b"), []float64{2}, pairs("ab/bb")), -1)
	returnsRates(t, calcEquation.Call(t, pairs("a/bc ab/c"), []float64{2, 3}, pairs("a/bc ab/c a/c")), 2, 3, -1)
}

func TestMatchesTheHiddenSizesOfRandomUnits(t *testing.T) {
	units := strings.Fields("a b c d aa ab ba bc abc")
	for rng, count := range check.Cases(400, 12) {
		// A unit's group is 0 until it appears in an equation.
		sizes, groups := problem.Ints(rng, len(units), 1, 20), make([]int, len(units))
		var equations, queries [][]string
		var values, rates []float64
		for i := range count {
			order := rng.Perm(len(units))
			a, b := order[0], order[1]
			equations = append(equations, []string{units[a], units[b]})
			values = append(values, float64(sizes[a])/float64(sizes[b]))
			groups = problem.Slice(len(units), func(u int) int {
				if u == a || u == b || groups[u] != 0 && (groups[u] == groups[a] || groups[u] == groups[b]) {
					return i + 1
				}
				return groups[u]
			})
		}

		for range 6 {
			a, b, rate := rng.IntN(len(units)), rng.IntN(len(units)), -1.0
			if groups[a] != 0 && groups[a] == groups[b] {
				rate = float64(sizes[a]) / float64(sizes[b])
			}
			queries, rates = append(queries, []string{units[a], units[b]}), append(rates, rate)
		}
		returnsRates(t, calcEquation.Call(t, equations, values, queries), rates...)
	}
}

func TestFollowsALongChainOfEquations(t *testing.T) {
	equations := problem.Slice(100, func(i int) []string { return []string{fmt.Sprint("u", i), fmt.Sprint("u", i+1)} })
	values := slices.Concat(problem.Repeat(50, 0.5), problem.Repeat(50, 2.0))
	queries := pairs("u0/u100 u100/u0 u50/u0 u0/u50")
	returnsRates(t, calcEquation.Large(t, equations, values, queries), 1, 1, 1<<50, 1.0/(1<<50))
}

func TestRedundantEquationsAreFastEnough(t *testing.T) {
	equations, units := pairs("x/y"), strings.Split("abcdefghijklmnop", "")
	for i, a := range units {
		for _, b := range units[:i] {
			equations = append(equations, []string{a, b})
		}
	}
	returnsRates(t, calcEquation.Large(t, equations, problem.Repeat(len(equations), 1.0), pairs("a/x x/a a/p")), -1, -1, 1)
}
