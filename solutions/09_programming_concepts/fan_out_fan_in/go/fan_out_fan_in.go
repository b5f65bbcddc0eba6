package pipeline

import (
	"context"
	"sync"
)

// send returns false if ctx ends first. A plain send would leak its goroutine if the consumer has left.
func send[T any](ctx context.Context, out chan<- T, value T) bool {
	select {
	case out <- value:
		return true
	case <-ctx.Done():
		return false
	}
}

// receive returns false if in is closed, or if ctx ends first.
func receive[T any](ctx context.Context, in <-chan T) (value T, ok bool) {
	select {
	case value, ok = <-in:
	case <-ctx.Done():
	}
	return value, ok
}

// forward sends f(value) to out for each value from in, until in is closed or ctx ends.
func forward[T, R any](ctx context.Context, in <-chan T, out chan<- R, f func(T) R) {
	for {
		value, ok := receive(ctx, in)
		if !ok || !send(ctx, out, f(value)) {
			return
		}
	}
}

// FanOut returns one output for each worker. An idle worker takes the next value from in, and sends
// f(value) to its own output.
func FanOut[T, R any](ctx context.Context, in <-chan T, workers int, f func(T) R) []<-chan R {
	var outputs []<-chan R
	for range workers {
		out := make(chan R)
		outputs = append(outputs, out)
		go func() {
			defer close(out)
			forward(ctx, in, out, f)
		}()
	}
	return outputs
}

// FanIn forwards values from all sources as they arrive, preserving the order within each source.
func FanIn[T any](ctx context.Context, sources ...<-chan T) <-chan T {
	out := make(chan T)
	var senders sync.WaitGroup
	for _, source := range sources {
		senders.Go(func() { forward(ctx, source, out, func(value T) T { return value }) })
	}

	// Sending on a closed channel panics, so out is only closed after the last sender has exited.
	go func() {
		senders.Wait()
		close(out)
	}()
	return out
}

// OrderedMap runs up to workers calls of f at a time, and delivers the results in input order.
func OrderedMap[T, R any](ctx context.Context, in <-chan T, workers, window int, f func(T) R) <-chan R {
	// Two semaphores, which are acquired by sending and released by receiving.
	inFlight := make(chan struct{}, window)
	running := make(chan struct{}, workers)

	// Each value gets its own result channel, and those channels are queued in input order.
	pending := make(chan chan R, window)

	// The dispatcher reserves room in the window before it takes a value, which provides backpressure.
	go func() {
		defer close(pending)
		for send(ctx, inFlight, struct{}{}) {
			value, ok := receive(ctx, in)
			if !ok || !send(ctx, running, struct{}{}) {
				return
			}

			// The buffer lets a worker finish without waiting for the collector, which may have exited.
			result := make(chan R, 1)
			pending <- result
			go func() {
				result <- f(value)
				<-running
			}()
		}
	}()

	// The collector waits for each result in turn, even if later ones are ready.
	out := make(chan R)
	go func() {
		defer close(out)
		for result := range pending {
			if !send(ctx, out, <-result) {
				return
			}
			// A value is in flight until the consumer has received its result.
			<-inFlight
		}
	}()
	return out
}

// RunAll runs jobs that only make sense together, as errgroup does.
func RunAll(ctx context.Context, jobs ...func(context.Context) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	var first error
	var once sync.Once
	var group sync.WaitGroup
	for _, job := range jobs {
		group.Go(func() {
			if err := job(ctx); err != nil {
				// Store the error before canceling, or another job's context.Canceled could come first.
				once.Do(func() { first = err })
				cancel()
			}
		})
	}

	group.Wait()
	return first
}
