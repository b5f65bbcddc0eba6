package dynarray

// An Array is a sequence that grows as values are added.
type Array[T any] struct {
	slots  []T // The values, followed by the unused slots.
	length int
}

// New returns an empty array.
func New[T any](capacity int) *Array[T] {
	return &Array[T]{slots: make([]T, capacity)}
}

// Len returns the number of values.
func (a *Array[T]) Len() int {
	return a.length
}

// Cap returns the number of slots.
func (a *Array[T]) Cap() int {
	return len(a.slots)
}

// Push adds a value at the end.
func (a *Array[T]) Push(value T) {
	if a.length == len(a.slots) {
		larger := make([]T, max(1, 2*len(a.slots)))
		copy(larger, a.slots)
		a.slots = larger
	}
	a.slots[a.length] = value
	a.length++
}

// Get returns the value at index i.
func (a *Array[T]) Get(i int) (value T, ok bool) {
	if i < 0 || i >= a.length {
		return value, false
	}
	return a.slots[i], true
}

// Set replaces the value at index i.
func (a *Array[T]) Set(i int, value T) (ok bool) {
	if i < 0 || i >= a.length {
		return false
	}
	a.slots[i] = value
	return true
}

// Pop removes the last value.
func (a *Array[T]) Pop() (value T, ok bool) {
	var zero T
	if a.length == 0 {
		return zero, false
	}
	a.length--
	value = a.slots[a.length]
	a.slots[a.length] = zero // The value may hold pointers.
	return value, true
}
