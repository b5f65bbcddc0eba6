// # Fan-out/fan-in pipeline with cancellation
//
// An import job validates its lines in several goroutines. When the user cancels the import, all of those
// goroutines must exit. Write the building blocks for such a pipeline.
//
// 1. `FanOut`, `FanIn` and `OrderedMap` return unbuffered channels, and do so immediately.
// 2. In `FanOut` and `FanIn`, each worker or source has at most one value that is taken but not delivered.
// 3. `OrderedMap` takes a value only while fewer than `window` values are in flight, meaning taken but not
//    yet received by the consumer.
// 4. Within that limit, it keeps `workers` calls of `f` running, even when the consumer isn't reading.
// 5. An output closes after its last value, even if there are no values or no sources.
// 6. Once `ctx` is done and the calls of `f` have returned, the outputs close and the goroutines exit, even
//    if the inputs are idle or nobody is reading. Values in flight may be dropped.
// 7. Even then, `OrderedMap` never skips a result and delivers a later one.
// 8. `RunAll` runs every job, all of them concurrently.
// 9. The jobs' context ends with `ctx`, or when a job fails.
// 10. `RunAll` waits for all jobs, and returns the first error that one of them returned, if any.
//
// `workers` and `window` are at least 1, and neither `f` nor a job panics.
//
// Example: `OrderedMap` has 2 workers and a window of 3, and value 0 is slow. The other worker processes 1
// and 2 and then goes idle. Value 3 is taken once the consumer has received the result for 0.
//
// How it's tested: the tests use slow values, idle sources and consumers that stop early. They run your
// goroutines in many different orders, and report deadlocks, goroutine leaks and data races. Their clock
// is fake, so don't poll, and don't sleep while holding a lock.

package pipeline

import "context"

// FanOut returns one output for each worker. An idle worker takes the next value from in, and sends
// f(value) to its own output.
func FanOut[T, R any](ctx context.Context, in <-chan T, workers int, f func(T) R) []<-chan R {
	panic("step 1: start workers that share the input")
}

// FanIn forwards values from all sources as they arrive, preserving the order within each source.
func FanIn[T any](ctx context.Context, sources ...<-chan T) <-chan T {
	panic("step 2: forward every source to a single output")
}

// OrderedMap runs up to workers calls of f at a time, and delivers the results in input order.
func OrderedMap[T, R any](ctx context.Context, in <-chan T, workers, window int, f func(T) R) <-chan R {
	panic("step 3: process values concurrently, and restore their order")
}

// RunAll runs jobs that only make sense together, as errgroup does.
func RunAll(ctx context.Context, jobs ...func(context.Context) error) error {
	panic("step 4: run the jobs, keep the first error, and wait for all")
}
