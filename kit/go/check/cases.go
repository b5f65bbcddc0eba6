package check

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"strings"
)

// Cases yields count seeded generators, each with a size. The sizes grow from 1 to maxSize, so the
// first case that fails is a small one.
func Cases(count, maxSize int) iter.Seq2[*rand.Rand, int] {
	return func(yield func(*rand.Rand, int) bool) {
		for i := range count {
			if !yield(rand.New(rand.NewPCG(uint64(i), 0)), 1+i*(maxSize-1)/max(1, count-1)) {
				return
			}
		}
	}
}

// Pick returns one of the choices at random.
func Pick[T any](rng *rand.Rand, choices ...T) T { return choices[rng.IntN(len(choices))] }

// A History remembers the calls in a comparison with a model, so that a failure can show them:
//
//	check.Equal(t, history.Add("Get(%q)", key), cache.Get(key), model[key])
type History struct{ calls []string }

// Add records a call, and returns it along with the first call and the most recent ones.
func (h *History) Add(format string, args ...any) string {
	const recent = 12
	earlier, call := h.calls, fmt.Sprintf(format, args...)
	h.calls = append(h.calls, call)
	if len(earlier) == 0 {
		return call
	}
	if omitted := len(earlier) - recent - 1; omitted > 1 {
		start := []string{earlier[0], fmt.Sprintf("(%d more calls)", omitted)}
		earlier = append(start, earlier[1+omitted:]...)
	}
	return call + "\nafter:    " + strings.Join(earlier, ", ")
}

// LargeIDs returns numbers that change if they pass through a smaller integer type or a float64.
func LargeIDs() []int64 { return []int64{1<<8 + 1, 1<<16 + 1, 1<<32 + 1, 1<<53 + 1} }

// SimilarNames returns strings that a prefix match, trimming or case folding would confuse with
// name, which must be at least two lowercase ASCII letters.
func SimilarNames(name string) []string {
	return []string{name + "2", "x" + name, name[:len(name)-1], strings.ToUpper(name), name + " ", name + "é"}
}

// BatchBoundaries returns the counts around the first two multiples of size.
func BatchBoundaries(size int) []int {
	return []int{0, 1, size - 1, size, size + 1, 2*size - 1, 2 * size, 2*size + 1}
}
