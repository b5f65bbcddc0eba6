package stages

import "sync"

// Generate returns a channel that delivers values.
func Generate[T any](values ...T) <-chan T {
	out := make(chan T)
	go func() {
		// The sender closes the channel, because only it knows when the last value has been sent.
		defer close(out)
		for _, value := range values {
			out <- value
		}
	}()
	return out
}

// Copy sends everything from in to out. Once in is closed, it returns the number of values it sent.
func Copy[T any](out chan<- T, in <-chan T) int {
	// Copy doesn't own out. Closing it would make any other sender panic.
	count := 0
	for value := range in {
		out <- value
		count++
	}
	return count
}

// Split calls match once for each value from in, and delivers the value on matched or on rest.
func Split[T any](in <-chan T, match func(T) bool) (matched, rest <-chan T) {
	yes, no := make(chan T), make(chan T)
	go func() {
		// This goroutine is the only sender on both channels, so it closes both.
		defer close(yes)
		defer close(no)

		for value := range in {
			if match(value) {
				yes <- value
			} else {
				no <- value
			}
		}
	}()
	return yes, no
}

// Merge returns a channel that delivers the values from all inputs.
func Merge[T any](inputs ...<-chan T) <-chan T {
	out := make(chan T)

	// Each input gets its own goroutine, so that an idle one doesn't delay the others.
	var senders sync.WaitGroup
	for _, in := range inputs {
		senders.Go(func() { Copy(out, in) })
	}

	// No sender knows whether it is the last one, so a separate goroutine closes the channel.
	go func() {
		senders.Wait()
		close(out)
	}()
	return out
}
