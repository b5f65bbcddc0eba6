// # Worker pool with backpressure and graceful shutdown
//
// A service offloads its slow work to a few goroutines. The backlog must be bounded, a failing job must
// not kill a worker, and shutdown must not leave any caller blocked. Implement the pool. Any goroutine may
// call its methods, and a job may submit another job.
//
// 1. Up to `workers` jobs run at a time, and they leave the queue in FIFO order.
// 2. Up to `capacity` additional jobs can wait in the queue.
// 3. When the queue is full, `Submit` blocks until there is room, whereas `TrySubmit` returns `ErrFull`.
// 4. `Submit` returns `ctx.Err()` if `ctx` is done before the job is queued, even if there is room.
// 5. An accepted job's channel delivers its result. The caller may read it late, or never.
// 6. If a job panics, its result is `ErrPanicked`, and the pool carries on.
// 7. Once `Shutdown` has started, both submit methods return `ErrShutDown`. That includes a `Submit` that
//    is already blocked.
// 8. `Shutdown` lets the queued jobs run until its `ctx` is done.
// 9. After that, the jobs that are still queued get `ErrDiscarded`, without waiting for the running ones.
//    A worker that becomes free before `Shutdown` has emptied the queue may still take a job.
// 10. `Shutdown` always waits for the running jobs, and leaves no goroutine behind.
//
// Example: there is one worker, and the capacity is 1. Job a is running, b is queued, and `TrySubmit(c)`
// returns `ErrFull`. `Shutdown` with an expired context discards b, waits for a, and returns
// `Report{Done: 1, Discarded: 1}`.
//
// How it's tested: the tests block jobs to see which ones run and which ones wait, and race submissions
// against shutdown. They report deadlocks, goroutine leaks and data races. Their clock is fake, so don't
// poll, and don't sleep while holding a lock.

package pool

import (
	"context"
	"errors"
)

var (
	ErrFull      = errors.New("the queue is full")
	ErrShutDown  = errors.New("the pool is shut down")
	ErrPanicked  = errors.New("the job panicked")
	ErrDiscarded = errors.New("the job was discarded")
)

// A Job's result is the error that it returns.
type Job func() error

// A Report counts every job that the pool ever accepted.
type Report struct {
	Done      int // The job returned nil.
	Failed    int // The job panicked or returned an error, whichever error that was.
	Discarded int // The job never ran.
}

// A Pool runs jobs in the background.
type Pool struct {
	// Add your fields here.
}

// New returns a running pool. Both numbers are at least 1.
func New(workers, capacity int) *Pool {
	panic("step 1: start the workers, each with a loop that takes jobs")
}

// Submit queues a job. If it returns an error, the job never runs. ctx only limits the wait for room.
func (p *Pool) Submit(ctx context.Context, job Job) (<-chan error, error) {
	panic("step 2: wait for room, then enqueue the job")
}

// TrySubmit is like Submit, but never waits for room.
func (p *Pool) TrySubmit(job Job) (<-chan error, error) {
	panic("step 3: enqueue the job without blocking")
}

// Shutdown stops the pool. It is called exactly once, and never by a job. Every test ends with it, so
// start with a version that works for an idle pool.
func (p *Pool) Shutdown(ctx context.Context) Report {
	panic("step 4: stop accepting jobs, wake all waiters, and wait for the workers")
}
