package pool_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync/atomic"
	"testing"

	. "exercises/09_programming_concepts/worker_pool_bounded/go"
	"kit/check"
	"kit/turns"
)

var background = context.Background()

func TestEachJobDeliversItsResult(t *testing.T) {
	turns.Explore(t, 5, func(t *testing.T) {
		f := withJobs(t, 1, 1, 0)
		run := func(what string, job Job, expected error) {
			result, err := f.pool.Submit(background, job)
			check.NoError(t, "Submit of "+what, err)
			turns.Receives(t, "the result of "+what, result, expected)
		}
		run("a job that succeeds", succeed, nil)
		turns.Stall()
		run("a job that fails", func() error { return io.EOF }, io.EOF)
		run("a job that panics", func() error { panic("out of range") }, ErrPanicked)
		run("a second job that panics", func() error { panic(io.EOF) }, ErrPanicked)
		run("a job that submits another", func() error { return errorOf(f.pool.Submit(background, succeed)) }, nil)
		f.finish()
	})
}

func TestJobsStartInOrderOnAllWorkers(t *testing.T) {
	turns.Explore(t, 5, func(t *testing.T) {
		f, all := withJobs(t, 3, 4, 7), []int{0, 1, 2, 3, 4, 5, 6}
		for finished, next := range []int{1, 3, 0, 5, 2} {
			what := fmt.Sprintf("the jobs started by 3 workers after %d finished, with unread results", finished)
			check.Equal(t, what, f.gates.Arrivals(), all[:3+finished])
			f.gates.Open(next)
		}
		turns.Stall()
		turns.Receives(t, "a result that is read late", f.results[1], nil)
		f.finish(4, 6)
	})
	turns.Explore(t, 100, func(t *testing.T) {
		f := withJobs(t, 3, 4, 0)
		burst := []*turns.Call[error]{f.trySubmit(0), f.submit(background, 1), f.trySubmit(2), f.submit(background, 3)}
		for _, call := range burst {
			check.NoError(t, "one of 4 racing submissions, with room for all of them in the queue", call.Wait())
		}
		check.Equal(t, "the number of jobs running on 3 workers after a burst of 4", len(f.gates.Arrivals()), 3)
		f.finish(0, 1, 2, 3)
	})
}

func TestAFullQueueBlocksOrRejects(t *testing.T) {
	turns.Explore(t, 30, func(t *testing.T) {
		f := withJobs(t, 3, 2, 5)
		calls := []*turns.Call[error]{f.submit(background, 5), f.submit(background, 5), f.submit(background, 5)}
		turns.Stall()
		calls[0].Blocks(t, "Submit with a full queue")
		expect(t, "TrySubmit with a full queue", f.trySubmit(9), ErrFull)
		f.gates.Open(0, 1)
		calls = slices.DeleteFunc(calls, (*turns.Call[error]).Done)
		check.Equal(t, "how many of 3 Submit calls are still blocked after 2 jobs finish", len(calls), 1)
		f.gates.Open(2)
		expect(t, "the last Submit after another job finishes", calls[0], nil)
		f.finish(3, 4, 5)
		check.AnyOrder(t, "the jobs that ran", f.gates.Arrivals(), []int{0, 1, 2, 3, 4, 5, 5, 5})
	})
}

func TestOnlyOneCallerGetsTheLastSlot(t *testing.T) {
	turns.Explore(t, 150, func(t *testing.T) {
		f := withJobs(t, 1, 1, 1)
		a, b := f.trySubmit(1), f.trySubmit(1)
		check.Equal(t, "whether exactly one of two TrySubmit calls got the last slot",
			(a.Wait() == nil) != (b.Wait() == nil), true)
		f.finish(0, 1)
	})
}

func TestAJobThatArrivesAsAnotherEndsStillRuns(t *testing.T) {
	turns.Explore(t, 200, func(t *testing.T) {
		p := New(1, 1)
		run := func(job Job) {
			if result, err := p.Submit(background, job); err == nil {
				<-result
			}
		}
		turns.Go(func() {
			run(succeed)
			run(func() error { panic("out of range") })
			if result, err := p.TrySubmit(succeed); err == nil {
				<-result
			}
			other := func() { run(succeed) }
			turns.Together(other, other, other)
		}).Finishes(t, "waiting for the result of a job that was submitted just as the only worker finished another")
		p.Shutdown(background)
	})
}

func TestSubmitGivesUpWithItsContext(t *testing.T) {
	turns.Explore(t, 20, func(t *testing.T) {
		f := withJobs(t, 1, 1, 1)
		expect(t, "Submit with room and a canceled context", f.submit(canceled(), 9), context.Canceled)
		expired, stop := turns.WithTimeout(background, 0)
		defer stop()
		expect(t, "Submit with room and an expired context", f.submit(expired, 9), context.DeadlineExceeded)
		expect(t, "the next Submit", f.submit(background, 1), nil)
		patient := f.submit(background, 2)
		patient.Blocks(t, "Submit with a full queue")
		ctx, cancel := turns.WithCancel(background)
		impatient := f.submit(ctx, 9)
		turns.Settle()
		cancel()
		expect(t, "a second blocked Submit after its context is canceled", impatient, context.Canceled)
		f.gates.Open(0, 1, 2, 9)
		expect(t, "the first blocked Submit after the jobs finish", patient, nil)
		f.finish()
		check.Equal(t, "the jobs that ran, if the Submit of job 9 failed", f.gates.Arrivals(), []int{0, 1, 2})
	})
}

func TestSubmitNeverMissesACancellation(t *testing.T) {
	turns.Explore(t, 300, func(t *testing.T) {
		f := withJobs(t, 1, 1, 0)
		f.pool.Submit(background, f.job(0))
		f.pool.Submit(background, succeed)
		turns.CancelDuring(t, "Submit with a full queue", func(ctx context.Context) error {
			return errorOf(f.pool.Submit(ctx, succeed))
		}, context.Canceled)
		f.gates.Open(0)
		f.pool.Shutdown(background)
	})
}

func TestCancellationDoesNotLoseAFreeSlot(t *testing.T) {
	turns.Explore(t, 100, func(t *testing.T) {
		f := withJobs(t, 1, 1, 2)
		ctx, cancel := turns.WithCancel(background)
		first := f.submit(ctx, 2)
		turns.Settle()
		second := f.submit(background, 3)
		f.gates.Open(0)
		for range 4 {
			turns.Yield()
		}
		cancel()
		expected := []int{0, 1, 2, 3}
		if first.Wait() != nil {
			expect(t, "a blocked Submit, after a slot became free and its rival was canceled", second, nil)
			expected = []int{0, 1, 3}
		}
		f.gates.Open(1, 2, 3)
		expect(t, "the second blocked Submit after the jobs finish", second, nil)
		f.finish()
		check.AnyOrder(t, "the jobs that ran", f.gates.Arrivals(), expected)
	})
}

func TestShutdownCountsEveryOutcome(t *testing.T) {
	turns.Explore(t, 100, func(t *testing.T) {
		p := New(3, 6)
		for _, err := range []error{nil, nil, nil, io.EOF, ErrDiscarded} {
			p.Submit(background, func() error { return err })
		}
		p.Submit(background, func() error { panic("out of range") })
		check.Equal(t, "Shutdown after 3 successes, a panic, and jobs that return io.EOF and ErrDiscarded",
			p.Shutdown(background), Report{Done: 3, Failed: 3})
	})
}

func TestShutdownRejectsNewJobsAndDrainsTheQueue(t *testing.T) {
	turns.Explore(t, 20, func(t *testing.T) {
		f := withJobs(t, 1, 2, 3)
		a, b := f.submit(background, 9), f.submit(background, 9)
		turns.Settle()
		shutdown := f.shutdown(background)
		expect(t, "a blocked Submit when Shutdown starts", a, ErrShutDown)
		expect(t, "another blocked Submit when Shutdown starts", b, ErrShutDown)
		for n, when := range []string{"with a full queue", "with room in the queue", "with an empty queue"} {
			turns.Stall()
			shutdown.Blocks(t, "Shutdown while a job is running")
			check.ErrorIs(t, "TrySubmit during Shutdown, "+when, f.trySubmit(9).Wait(), ErrShutDown)
			check.ErrorIs(t, "Submit during Shutdown, "+when, f.submit(background, 9).Wait(), ErrShutDown)
			f.gates.Open(n)
			turns.Receives(t, "the result of a job that was accepted before Shutdown", f.results[n], nil)
		}
		expect(t, "Shutdown after 3 jobs", shutdown, Report{Done: 3})
		expect(t, "Submit after Shutdown", f.submit(background, 9), ErrShutDown)
	})
}

func TestShutdownDiscardsOnceItsContextIsDone(t *testing.T) {
	turns.Explore(t, 10, func(t *testing.T) {
		f := withJobs(t, 1, 1, 2)
		shutdown := f.shutdown(canceled())
		turns.Receives(t, "a queued job after Shutdown with a canceled context", f.results[1], ErrDiscarded)
		f.gates.Open(0)
		expect(t, "Shutdown in the example", shutdown, Report{Done: 1, Discarded: 1})

		f = withJobs(t, 2, 3, 5)
		ctx, cancel := turns.WithCancel(background)
		shutdown = f.shutdown(ctx)
		f.gates.Open(0)
		turns.Settle()
		cancel()
		for _, result := range f.results[3:] {
			turns.Receives(t, "a queued job after Shutdown's context is canceled", result, ErrDiscarded)
		}
		for _, n := range []int{1, 2} {
			turns.Stall()
			shutdown.Blocks(t, "Shutdown with a canceled context, while a job is running")
			f.gates.Open(n)
			turns.Receives(t, "the result of a job that was already running", f.results[n], nil)
		}
		expect(t, "Shutdown, canceled after 3 of 5 jobs started", shutdown, Report{Done: 3, Discarded: 2})
	})
}

func TestShutdownNeverMissesACancellation(t *testing.T) {
	turns.Explore(t, 300, func(t *testing.T) {
		f := withJobs(t, 1, 1, 0)
		f.pool.Submit(background, f.job(0))
		turns.Settle()
		queued, _ := f.pool.Submit(background, succeed)
		turns.CancelDuring(t, "receiving a queued job's result in Shutdown", func(ctx context.Context) error {
			f.shutdown(ctx)
			return <-queued
		}, ErrDiscarded)
		f.gates.Open(0)
	})
}

func TestShutdownLosesNoJobInARace(t *testing.T) {
	for _, newContext := range []func() context.Context{context.Background, canceled} {
		turns.Explore(t, 250, func(t *testing.T) {
			p := New(2, 2)
			var accepted, ran, discarded atomic.Int32
			job := func() error {
				ran.Add(1)
				return nil
			}
			await := func(result <-chan error, err error) {
				if err != nil {
					return
				}
				accepted.Add(1)
				if errors.Is(<-result, ErrDiscarded) {
					discarded.Add(1)
				}
			}
			submit := func() { await(p.Submit(background, job)) }
			var report Report
			turns.Together(submit, func() { await(p.TrySubmit(job)) },
				func() { report = p.Shutdown(newContext()) }, submit)
			check.Equal(t, "the report, if three submissions race with Shutdown",
				report, Report{Done: int(ran.Load()), Discarded: int(discarded.Load())})
			check.Equal(t, "the jobs that were accepted, minus those that ran or were discarded",
				int(accepted.Load())-report.Done-report.Discarded, 0)
		})
	}
}

func TestShutdownRacesWithBlockedCallers(t *testing.T) {
	turns.Explore(t, 150, func(t *testing.T) {
		f := withJobs(t, 1, 1, 0)
		f.pool.Submit(background, f.job(0))
		f.pool.Submit(background, func() error { panic("out of range") })
		f.gates.Open(1)
		ctx, cancel := turns.WithCancel(background)
		callers := []*turns.Call[error]{f.submit(ctx, 1), f.submit(background, 1)}
		turns.Settle()
		var report Report
		turns.Together(func() { f.gates.Open(0) }, func() { turns.Yield(); cancel() }, func() { report = f.pool.Shutdown(ctx) })
		accepted := 2
		for _, caller := range callers {
			if caller.Wait() == nil {
				accepted++
			}
		}
		check.Equal(t, "the accepted jobs missing from the report, if Shutdown races with blocked Submit calls and a cancellation",
			accepted-report.Done-report.Failed-report.Discarded, 0)
	})
}

func canceled() context.Context {
	ctx, cancel := turns.WithCancel(background)
	cancel()
	return ctx
}

func succeed() error { return nil }

func errorOf(_ <-chan error, err error) error { return err }

// A fixture is a pool with numbered jobs, each of which runs until the test opens its gate.
type fixture struct {
	t       *testing.T
	pool    *Pool
	gates   turns.Gates[int]
	results []<-chan error
}

// withJobs returns a pool that has accepted the jobs 0 to count-1.
func withJobs(t *testing.T, workers, capacity, count int) *fixture {
	f := &fixture{t: t, pool: New(workers, capacity)}
	for n := range count {
		what := fmt.Sprintf("submitting job %d of %d to New(%d, %d)", n+1, count, workers, capacity)
		accepted := turns.Start2(func() (<-chan error, error) {
			if n%2 == 0 {
				return f.pool.TrySubmit(f.job(n))
			}
			ctx, cancel := turns.WithCancel(background)
			defer cancel()
			return f.pool.Submit(ctx, f.job(n))
		}).Returns(t, what)
		check.NoError(t, what, accepted.Err)
		f.results = append(f.results, accepted.Value)
	}
	return f
}

func (f *fixture) job(n int) Job {
	return func() error {
		f.gates.Pass(n)
		return nil
	}
}

func (f *fixture) submit(ctx context.Context, n int) *turns.Call[error] {
	return turns.Start(func() error { return errorOf(f.pool.Submit(ctx, f.job(n))) })
}

func (f *fixture) trySubmit(n int) *turns.Call[error] {
	return turns.Start(func() error { return errorOf(f.pool.TrySubmit(f.job(n))) })
}

func (f *fixture) shutdown(ctx context.Context) *turns.Call[Report] {
	return turns.Start(func() Report { return f.pool.Shutdown(ctx) })
}

// finish lets jobs end, and then shuts down the idle pool.
func (f *fixture) finish(jobs ...int) Report {
	f.gates.Open(jobs...)
	turns.Settle()
	return f.shutdown(background).Finishes(f.t, "Shutdown after all jobs have returned")
}

func expect[T any](t *testing.T, what string, call *turns.Call[T], expected T) {
	t.Helper()
	check.Equal(t, what, call.Returns(t, what), expected)
}
