package pool

import (
	"context"
	"errors"
	"fmt"
	"sync"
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
	// A caller reserves a slot first, so that it can send on queue under the lock without blocking.
	slots    chan struct{}
	queue    chan task
	stopping chan struct{} // Closed by Shutdown, to wake the callers that are waiting for a slot.
	workers  sync.WaitGroup

	mu      sync.Mutex
	stopped bool
	report  Report
}

type task struct {
	job    Job
	result chan error
}

// New returns a running pool. Both numbers are at least 1.
func New(workers, capacity int) *Pool {
	p := &Pool{
		slots:    make(chan struct{}, capacity),
		queue:    make(chan task, capacity),
		stopping: make(chan struct{}),
	}
	for range workers {
		p.workers.Go(p.work)
	}
	return p
}

func (p *Pool) work() {
	for t := range p.queue {
		// The job has left the queue, which makes room for another.
		<-p.slots

		if err := run(t.job); err != nil {
			p.finish(t, err, &p.report.Failed)
		} else {
			p.finish(t, nil, &p.report.Done)
		}
	}
}

// run turns a panic into an error, because a panic in a worker would crash the whole process.
func run(job Job) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("%w: %v", ErrPanicked, cause)
		}
	}()
	return job()
}

// finish delivers a task's result and increments counter, which is a field of p.report.
func (p *Pool) finish(t task, err error, counter *int) {
	p.mu.Lock()
	*counter++
	p.mu.Unlock()
	t.result <- err
}

// Submit queues a job. If it returns an error, the job never runs. ctx only limits the wait for room.
func (p *Pool) Submit(ctx context.Context, job Job) (<-chan error, error) {
	// select chooses randomly among ready cases, so it could accept a job whose ctx is already done.
	if err := ctx.Err(); err != nil {
		return nil, err
	}

	// Backpressure: while the queue is full, the caller waits here.
	select {
	case p.slots <- struct{}{}:
		return p.enqueue(job)
	case <-p.stopping:
		return nil, ErrShutDown
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// TrySubmit is like Submit, but never waits for room.
func (p *Pool) TrySubmit(job Job) (<-chan error, error) {
	select {
	case p.slots <- struct{}{}:
		return p.enqueue(job)
	case <-p.stopping:
		return nil, ErrShutDown
	default:
		return nil, ErrFull
	}
}

// enqueue queues a job for a caller that has reserved a slot.
func (p *Pool) enqueue(job Job) (<-chan error, error) {
	p.mu.Lock()
	defer p.mu.Unlock()

	// Shutdown closes the queue under the same lock, so the send below can't hit a closed channel.
	if p.stopped {
		return nil, ErrShutDown
	}

	// The buffer keeps a worker from blocking on a result that nobody reads.
	result := make(chan error, 1)
	p.queue <- task{job: job, result: result}
	return result, nil
}

// Shutdown stops the pool. It is called exactly once, and never by a job. Every test ends with it, so
// start with a version that works for an idle pool.
func (p *Pool) Shutdown(ctx context.Context) Report {
	p.mu.Lock()
	p.stopped = true
	close(p.stopping)
	close(p.queue)
	p.mu.Unlock()

	// The workers exit once they have drained the queue. A channel lets select wait for that.
	exited := make(chan struct{})
	go func() {
		p.workers.Wait()
		close(exited)
	}()

	select {
	case <-exited:
	case <-ctx.Done():
		// Time is up, so discard the queued jobs. The running ones can't be interrupted.
		for t := range p.queue {
			p.finish(t, ErrDiscarded, &p.report.Discarded)
		}
		<-exited
	}

	// Every worker has exited, so the report needs no lock.
	return p.report
}
