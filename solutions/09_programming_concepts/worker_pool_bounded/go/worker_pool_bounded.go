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
	stopping chan struct{}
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
		<-p.slots
		if err := run(t.job); err != nil {
			p.finish(t, err, &p.report.Failed)
		} else {
			p.finish(t, nil, &p.report.Done)
		}
	}
}

func run(job Job) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("%w: %v", ErrPanicked, cause)
		}
	}()
	return job()
}

func (p *Pool) finish(t task, err error, counter *int) {
	p.mu.Lock()
	*counter++
	p.mu.Unlock()
	t.result <- err
}

// Submit queues a job. If it returns an error, the job never runs. ctx only limits the wait for room.
func (p *Pool) Submit(ctx context.Context, job Job) (<-chan error, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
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

func (p *Pool) enqueue(job Job) (<-chan error, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped {
		return nil, ErrShutDown
	}
	result := make(chan error, 1)
	p.queue <- task{job, result}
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

	exited := make(chan struct{})
	go func() {
		p.workers.Wait()
		close(exited)
	}()
	select {
	case <-exited:
	case <-ctx.Done():
		for t := range p.queue {
			p.finish(t, ErrDiscarded, &p.report.Discarded)
		}
		<-exited
	}
	return p.report
}
