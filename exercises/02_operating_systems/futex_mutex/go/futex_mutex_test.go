package futexmutex_test

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	. "exercises/02_operating_systems/futex_mutex/go"
	"kit/check"
	"kit/turns"
)

func TestTryLockTakesOnlyAFreeLock(t *testing.T) {
	turns.Explore(t, 1, func(t *testing.T) {
		var f, other fakeFutex
		check.Equal(t, "TryLock on a free lock", f.tryLock(), true)
		check.Equal(t, "a second TryLock", turns.Start(f.tryLock).Returns(t, "a second TryLock"), false)
		check.Equal(t, "TryLock on another futex", other.tryLock(), true)
	})
}

func checkUncontended(t *testing.T, f *fakeFutex, when string) {
	before := f.settled().systemCalls
	f.lock()
	check.Equal(t, "TryLock after Lock"+when, f.tryLock(), false)
	f.unlock()
	check.Equal(t, "TryLock after Unlock"+when, f.tryLock(), true)
	f.unlock()
	what := "calls to Wait and Wake while one goroutine locks and unlocks twice" + when
	check.Equal(t, what, f.settled().systemCalls-before, 0)
}

func TestAnUncontendedLockMakesNoSystemCalls(t *testing.T) {
	turns.Explore(t, 1, func(t *testing.T) { checkUncontended(t, &fakeFutex{}, "") })
}

func TestEachUnlockWakesOneWaiter(t *testing.T) {
	turns.Explore(t, 5, func(t *testing.T) {
		f, acquired := contended(t, 3)
		for unlocks := 1; unlocks <= 3; unlocks++ {
			f.unlock()
			after := fmt.Sprintf(" after Unlock number %d, with three goroutines asleep at the start", unlocks)
			check.Equal(t, "goroutines woken so far"+after, f.settled().woken, unlocks)
			check.Equal(t, "calls to Lock that have returned"+after, int(acquired.Load()), unlocks)
		}
		f.unlock()
		checkUncontended(t, f, ", once the contention is over")
	})
}

func TestAFailedTryLockChangesNothing(t *testing.T) {
	turns.Explore(t, 1, func(t *testing.T) {
		f, _ := contended(t, 1)
		const what = "TryLock while one goroutine owns the lock and another waits"
		before := f.settled().changes
		check.Equal(t, what, turns.Start(f.tryLock).Returns(t, what), false)
		check.Equal(t, "changes to the futex's value in "+what, f.settled().changes-before, 0)
		f.unlock()
	})
}

func TestASpuriousWakeupDoesNotGrantTheLock(t *testing.T) {
	turns.Explore(t, 2, func(t *testing.T) {
		f, acquired := contended(t, 1)
		for range 12 {
			f.Wake(1)
			const after = " after Wait returns spuriously while the lock is held"
			sleepers := len(f.settled().sleepers)
			check.Equal(t, "whether Lock returns"+after, acquired.Load() > 0, false)
			check.Equal(t, "goroutines asleep again"+after, sleepers, 1)
		}
		f.unlock()
	})
}

func TestRacingGoroutinesTakeTurnsAndAllFinish(t *testing.T) {
	// A later Lock can make up for a lost wakeup, so short races find bugs that long ones hide.
	for _, race := range []struct{ lockers, triers, rounds int }{{2, 0, 1}, {3, 0, 1}, {2, 2, 1}, {4, 0, 2}} {
		turns.Explore(t, 200, func(t *testing.T) {
			var f fakeFutex
			var owners, finished atomic.Int64
			var overlapped atomic.Bool
			for i := range race.lockers + race.triers {
				go func() {
					for range race.rounds {
						if i < race.lockers {
							f.lock()
						} else if !f.tryLock() {
							continue
						}
						if owners.Add(1) > 1 {
							overlapped.Store(true)
						}
						turns.Yield()
						turns.Yield()
						owners.Add(-1)
						f.unlock()
					}
					finished.Add(1)
				}()
			}
			time.Sleep(time.Hour) // The fake clock gets there once every goroutine has finished or is asleep.
			what := fmt.Sprintf("%d goroutines race to lock and unlock", race.lockers+race.triers)
			if overlapped.Load() {
				check.Fail(t, what, "one owner at a time (rule 1)", "two goroutines owned the lock at once")
			}
			if int(finished.Load()) < race.lockers+race.triers {
				check.Fail(t, what, "all of them finish (rule 4)", "one is still asleep, and nobody owns the lock")
			}
			check.Equal(t, "TryLock after "+what, f.tryLock(), true)
		})
	}
}

type futexState struct {
	value                       uint32
	sleepers                    []chan struct{}
	changes, systemCalls, woken int
}

type fakeFutex struct {
	mu sync.Mutex
	futexState
}

// atomically runs one operation, and lets the scheduler switch goroutines before it.
func (f *fakeFutex) atomically(operation func()) (old uint32) {
	turns.Yield()
	f.mu.Lock()
	defer f.mu.Unlock()
	old = f.value
	if operation(); f.value != old {
		f.changes++
	}
	return old
}

func (f *fakeFutex) Load() uint32             { return f.atomically(func() {}) }
func (f *fakeFutex) Store(value uint32)       { f.Swap(value) }
func (f *fakeFutex) Swap(value uint32) uint32 { return f.atomically(func() { f.value = value }) }

func (f *fakeFutex) CompareAndSwap(old, value uint32) bool {
	return old == f.atomically(func() {
		if f.value == old {
			f.value = value
		}
	})
}

func (f *fakeFutex) Wait(expected uint32) {
	woken := make(chan struct{})
	f.atomically(func() {
		if f.systemCalls++; f.value == expected {
			f.sleepers = append(f.sleepers, woken)
		} else {
			close(woken)
		}
	})
	<-woken
}

func (f *fakeFutex) Wake(count int) {
	f.atomically(func() {
		f.systemCalls++
		for range min(count, len(f.sleepers)) {
			close(f.sleepers[0])
			f.sleepers = f.sleepers[1:]
			f.woken++
		}
	})
}

// settled returns the state once every other goroutine has finished or is blocked.
func (f *fakeFutex) settled() (state futexState) {
	turns.Settle()
	f.atomically(func() { state = f.futexState })
	return state
}

func (f *fakeFutex) tryLock() bool { return (&Mutex{Futex: f}).TryLock() }
func (f *fakeFutex) lock()         { (&Mutex{Futex: f}).Lock() }
func (f *fakeFutex) unlock()       { (&Mutex{Futex: f}).Unlock() }

// contended returns a held lock that others wait for, and counts those that have returned from Lock.
func contended(t *testing.T, waiters int) (f *fakeFutex, acquired *atomic.Int64) {
	f, acquired = &fakeFutex{}, &atomic.Int64{}
	f.lock()
	for range waiters {
		turns.Go(func() {
			f.lock()
			acquired.Add(1)
		}).Blocks(t, "Lock while another goroutine owns the lock")
	}
	what := fmt.Sprintf("goroutines asleep in Wait after %d called Lock on a held lock", waiters)
	check.Equal(t, what, len(f.settled().sleepers), waiters)
	return f, acquired
}
