// # Implement a dynamic array with amortized O(1) push
//
// You rarely know the size of a batch of rows in advance, so you collect them with `append`. An
// array can't grow in place, so when it fills up, its values move to a larger one. Implement
// `Array` to see how `append` stays fast anyway. Allocate each buffer yourself, with `make`.
//
// 1. `New` returns an empty array whose buffer has `capacity` slots, which may be 0.
// 2. `Push` adds a value at the end.
// 3. If the buffer is already full, `Push` first doubles the capacity, or raises it from 0 to 1.
// 4. No other call to a method allocates a buffer or changes the capacity.
// 5. `Get` and `Set` succeed only if the index is at least 0 and less than the length.
// 6. `Pop` removes and returns the last value, and fails if the array is empty.
// 7. A call that fails changes nothing. It returns false, along with the zero value for `Get` and
//    `Pop`.
// 8. The array doesn't keep a popped value from being garbage collected.
// 9. `Push` takes amortized O(1) time, and the other methods take O(1) time.
//
// Example: after `New[int](2)`, `Push(5)` and `Push(6)`, the capacity is still 2. `Push(7)` doubles
// it to 4. Then `Pop()` returns 7, the length is 2, the capacity is 4, and `Get(2)` fails.
//
// `[T any]` makes `Array` generic: `T` stands for the element type that the caller chooses. Use it
// like any other type, as in `make([]T, n)`. `var zero T` declares its zero value.
//
// How it's tested: sequences of calls are compared with a model. The tests also measure what you
// allocate, run the garbage collector after a `Pop`, and push and pop a million values.

package dynarray

// An Array is a sequence that grows as values are added.
type Array[T any] struct {
	// Add your fields here.
}

// New returns an empty array.
func New[T any](capacity int) *Array[T] {
	panic("step 1: allocate the buffer")
}

// Len returns the number of values.
func (a *Array[T]) Len() int {
	panic("step 2: return the number of values")
}

// Cap returns the number of slots.
func (a *Array[T]) Cap() int {
	panic("step 3: return the number of slots")
}

// Push adds a value at the end.
func (a *Array[T]) Push(value T) {
	panic("step 4: make room if needed, then fill the first unused slot")
}

// Get returns the value at index i.
func (a *Array[T]) Get(i int) (value T, ok bool) {
	panic("step 5: read slot i, if it is in use")
}

// Set replaces the value at index i.
func (a *Array[T]) Set(i int, value T) (ok bool) {
	panic("step 6: overwrite slot i, if it is in use")
}

// Pop removes the last value.
func (a *Array[T]) Pop() (value T, ok bool) {
	panic("step 7: return the last value, and release its slot")
}
