package server

import (
	"context"
	"log/slog"
	"sync"
	"time"
)

// A Task runs in the background, next to the server. It returns soon after ctx is canceled.
type Task func(ctx context.Context)

// startTasks returns a channel that is closed when all tasks have returned.
func startTasks(ctx context.Context, tasks []Task) <-chan struct{} {
	var wg sync.WaitGroup
	for _, task := range tasks {
		wg.Go(func() { task(ctx) })
	}
	done := make(chan struct{})
	go func() {
		wg.Wait()
		close(done)
	}()
	return done
}

// Poll returns a task that calls step repeatedly. It pauses after a step that fails or finds no work.
func Poll(name string, interval time.Duration, step func(context.Context) (found bool, err error)) Task {
	return func(ctx context.Context) {
		for ctx.Err() == nil {
			// A shutdown lets the step finish, so that nobody has to wait for its lease to expire.
			found, err := step(context.WithoutCancel(ctx))
			if err != nil {
				slog.Error("background task failed", "task", name, "error", err)
			} else if found {
				continue
			}
			select {
			case <-ctx.Done():
			case <-time.After(interval):
			}
		}
	}
}
