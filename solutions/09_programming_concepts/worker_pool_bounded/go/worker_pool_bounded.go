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
	// slots is a semaphore with one slot for each place in queue. Sending on a closed channel panics, so
	// callers send under mu, where they must not block. They wait for a slot first, without the lock.
	slots    chan struct{}
	queue    chan task
	stopping chan struct{} // Closed by Shutdown, to wake the callers that are waiting for a slot.
	workers  sync.WaitGroup

	mu      sync.Mutex // Guards the fields below, as well as sending on queue and closing it.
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

// work runs jobs until the queue is closed and empty.
func (p *Pool) work() {
	for t := range p.queue {
		// The job has left the queue, which makes room for another.
		<-p.slots

		err := run(t.job)
		p.recordResult(err)
		t.result <- err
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

// recordResult counts a job that has run.
func (p *Pool) recordResult(err error) {
	p.mu.Lock()
	defer p.mu.Unlock()

	if err != nil {
		p.report.Failed++
	} else {
		p.report.Done++
	}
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

// enqueue queues a job for a caller that has reserved a slot. If the pool has stopped, the slot isn't
// released, because no caller can use it anymore.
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

// Shutdown stops the pool. It is called exactly once, and never by a job.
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
		p.discardQueued()
		<-exited
	}

	// Every worker has exited, so the report needs no lock.
	return p.report
}

// discardQueued empties the queue, which must be closed, without running its jobs.
func (p *Pool) discardQueued() {
	for t := range p.queue {
		p.mu.Lock()
		p.report.Discarded++
		p.mu.Unlock()

		t.result <- ErrDiscarded
	}
}
