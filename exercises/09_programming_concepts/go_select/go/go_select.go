// # Go select patterns: timeouts, priorities and batching
//
// A telemetry agent must never slow down the application, has to send alerts before routine events, and
// uploads in batches. Implement the four functions that it needs with `select`. None of them needs a
// goroutine, and other goroutines may be using the same channels.
//
// 1. `TrySend` never blocks. It sends the value only if the channel can take it right now.
// 2. `ReceiveWithin` returns the next value, `ErrClosed` or `ErrTimeout`, whichever comes first.
// 3. `Next` returns a value from `high` if one is ready. Otherwise, it returns the first value to
//    arrive on either channel.
// 4. `Next` returns false only when both channels are closed and empty.
// 5. `Batch` flushes as soon as it has `size` values.
// 6. It flushes a smaller batch `linger` after it received that batch's first value.
// 7. When `in` is closed, it flushes the remaining values at once and returns.
// 8. It never flushes an empty batch.
// 9. `flush` may keep its slice, so don't modify the slice afterward.
// 10. Wait by blocking instead of polling, and don't sleep or block while holding a lock.
//
// `timeout`, `size` and `linger` are positive.
//
// Example: `size` is 3 and `linger` is 10 s. Values arrive at 0, 1, 2, 5, 12 and 20 s, and `in` is
// closed at 21 s. `Batch` flushes three values at 2 s, two at 15 s and one at 21 s.
//
// How it's tested: the tests use a fake clock, so they can check exact times. They run goroutines in
// many different orders, and report deadlocks, endless loops, goroutine leaks and data races.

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
	panic("step 1: send without blocking")
}

// ReceiveWithin waits up to timeout for a value. With an error, it returns T's zero value.
func ReceiveWithin[T any](ch <-chan T, timeout time.Duration) (T, error) {
	panic("step 2: wait for a value or a timer")
}

// Next receives one value, preferably from high. Neither channel is nil.
func Next[T any](high, low <-chan T) (value T, ok bool) {
	panic("step 3: try the urgent channel, and then wait for both")
}

// Batch passes the values from in to flush, in order. It waits for flush before it receives more.
func Batch[T any](in <-chan T, size int, linger time.Duration, flush func([]T)) {
	panic("step 4: collect values until the batch is full or its timer fires")
}
