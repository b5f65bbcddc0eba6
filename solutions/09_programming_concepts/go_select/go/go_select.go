package telemetry

import (
	"errors"
	"time"
)

var (
	ErrClosed  = errors.New("the channel is closed")
	ErrTimeout = errors.New("timed out")
)

// TrySend reports whether it sent value. The channel is never closed.
func TrySend[T any](ch chan<- T, value T) bool {
	// Checking len(ch) first wouldn't work, because another sender could take the free slot.
	select {
	case ch <- value:
		return true
	default:
		return false
	}
}

// ReceiveWithin waits up to timeout for a value. With an error, it returns T's zero value.
func ReceiveWithin[T any](ch <-chan T, timeout time.Duration) (T, error) {
	var zero T
	select {
	case value, ok := <-ch:
		if !ok {
			return zero, ErrClosed
		}
		return value, nil
	case <-time.After(timeout):
		return zero, ErrTimeout
	}
}

// Next receives one value, preferably from high. Neither channel is nil.
func Next[T any](high, low <-chan T) (value T, ok bool) {
	// select chooses randomly among ready cases, so high needs a check of its own first.
	select {
	case value, ok = <-high:
		if ok {
			return value, true
		}
	default:
	}

	// A closed channel is always ready. Setting it to nil disables its case.
	for high != nil || low != nil {
		select {
		case value, ok = <-high:
			if ok {
				return value, true
			}
			high = nil
		case value, ok = <-low:
			if ok {
				return value, true
			}
			low = nil
		}
	}
	return value, false
}

// Batch passes the values from in to flush, in order. It waits for flush before it receives more.
func Batch[T any](in <-chan T, size int, linger time.Duration, flush func([]T)) {
	var batch []T
	var due <-chan time.Time // This is nil while the batch is empty.
	emit := func() {
		if len(batch) > 0 {
			flush(batch)
		}
		// Start a new slice, because flush may keep the old one.
		batch, due = nil, nil
	}

	for {
		select {
		case value, ok := <-in:
			if !ok {
				emit()
				return
			}

			batch = append(batch, value)
			if len(batch) == size {
				emit()
			} else if len(batch) == 1 {
				// Only the first value starts the timer, or a trickle of values would keep delaying it.
				due = time.After(linger)
			}
		case <-due:
			emit()
		}
	}
}
