package collector_test

import (
	"runtime/debug"
	"slices"
	"testing"

	. "exercises/09_programming_concepts/mark_reachable/go"
	"kit/check"
)

func expect(t *testing.T, refs [][]int, roots []int, expected ...int) {
	t.Helper()
	arguments := func() string { return "refs = " + check.Show(refs) + ", roots = " + check.Show(roots) }
	before := arguments()
	what := "Garbage with " + before
	defer check.ReportPanic(t, what)
	check.Equal(t, what, Garbage(refs, roots), expected)
	if after := arguments(); after != before {
		check.Fail(t, "the arguments after the call (rule 3)", before, after)
	}
}

func TestEverythingReachableFromARootIsLive(t *testing.T) {
	expect(t, [][]int{{1}, {2}, {}, {}, {}}, []int{0, 4}, 3)
}

func TestAnUnreachableCycleIsGarbage(t *testing.T) {
	expect(t, [][]int{{1}, {}, {3, 1}, {2}}, []int{0}, 2, 3)
}

func TestAReachableCycleIsScannedOnce(t *testing.T) {
	expect(t, [][]int{{1}, {0}}, []int{1, 1})
}

func TestWithoutRootsEverythingIsGarbage(t *testing.T) {
	expect(t, [][]int{{0}, {}}, nil, 0, 1)
	expect(t, nil, nil)
}

func TestRandomHeaps(t *testing.T) {
	for rng, size := range check.Cases(300, 12) {
		refs, roots := make([][]int, size), []int{rng.IntN(size), rng.IntN(size), rng.IntN(size)}
		for range size {
			from := rng.IntN(size)
			refs[from] = append(refs[from], rng.IntN(size))
		}
		live, garbage := slices.Clone(roots), []int{}
		for range size {
			for _, object := range live {
				live = append(live, refs[object]...)
			}
			slices.Sort(live)
			live = slices.Compact(live)
		}
		for object := range size {
			if !slices.Contains(live, object) {
				garbage = append(garbage, object)
			}
		}
		expect(t, refs, roots, garbage...)
	}
}

func TestLongChainsTakeLinearTime(t *testing.T) {
	debug.SetMaxStack(1 << 30) // Recursion is allowed.
	const size = 300_000
	for _, step := range []int{1, size - 1} {
		refs := make([][]int, size+1)
		for i := range size {
			refs[i] = []int{(i + step) % size}
		}
		check.Equal(t, "Garbage with a live chain of 300,000 objects", Garbage(refs, []int{0}), []int{size})
	}
}
