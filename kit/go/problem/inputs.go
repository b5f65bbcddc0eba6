package problem

import (
	"cmp"
	"math/rand/v2"
	"slices"
)

// Slice returns element(0) to element(n-1).
func Slice[T any](n int, element func(i int) T) []T {
	values := make([]T, n)
	for i := range values {
		values[i] = element(i)
	}
	return values
}

// Repeat returns n copies of the values.
func Repeat[T any](n int, values ...T) []T { return slices.Repeat(values, n) }

// Range returns the integers from start up to, but not including, end.
func Range(start, end int) []int { return Slice(end-start, func(i int) int { return start + i }) }

// Ints returns n random integers from low to high, inclusive.
func Ints(rng *rand.Rand, n, low, high int) []int {
	return Slice(n, func(int) int { return low + rng.IntN(high-low+1) })
}

// Distinct is like Ints, but no value repeats. It takes O(high - low) time.
func Distinct(rng *rand.Rand, n, low, high int) []int { return Shuffled(rng, Range(low, high+1))[:n:n] }

// Choices returns n random choices. Repeat a choice to favor it.
func Choices[T any](rng *rand.Rand, n int, choices ...T) []T {
	return Slice(n, func(int) T { return choices[rng.IntN(len(choices))] })
}

// String returns n random characters of alphabet.
func String(rng *rand.Rand, n int, alphabet string) string {
	return string(Choices(rng, n, []rune(alphabet)...))
}

// Rand returns a generator with a fixed seed, for a large input. Small ones come from check.Cases.
func Rand() *rand.Rand { return rand.New(rand.NewPCG(1, 0)) }

// Shuffled returns a shuffled copy.
func Shuffled[T any](rng *rand.Rand, values []T) []T {
	values = slices.Clone(values)
	rng.Shuffle(len(values), func(i, j int) { values[i], values[j] = values[j], values[i] })
	return values
}

// Sorted returns a sorted copy.
func Sorted[T cmp.Ordered](values []T) []T {
	values = slices.Clone(values)
	slices.Sort(values)
	return values
}

// Reversed returns a reversed copy.
func Reversed[T any](values []T) []T {
	return Slice(len(values), func(i int) T { return values[len(values)-1-i] })
}

// Sum adds up the values.
func Sum(values []int) (sum int) {
	for _, value := range values {
		sum += value
	}
	return sum
}

// Grid returns the rows as bytes.
func Grid(rows ...string) [][]byte {
	return Slice(len(rows), func(i int) []byte { return []byte(rows[i]) })
}
