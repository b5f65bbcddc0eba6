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
	select {
	case value, ok = <-high:
	default:
	}
	// A closed channel is always ready. Setting it to nil disables its case.
	for !ok && (high != nil || low != nil) {
		select {
		case value, ok = <-high:
			high = nil
		case value, ok = <-low:
			low = nil
		}
	}
	return value, ok
}

// Batch passes the values from in to flush, in order. It waits for flush before it receives more.
func Batch[T any](in <-chan T, size int, linger time.Duration, flush func([]T)) {
	var batch []T
	var due <-chan time.Time // This is nil while the batch is empty.
	emit := func() {
		if len(batch) > 0 {
			flush(batch)
		}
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
				due = time.After(linger)
			}
		case <-due:
			emit()
		}
	}
}
