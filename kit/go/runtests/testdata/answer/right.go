package answer

import (
	"errors"
	"sync"
	"time"
)

type size int

const slotCount = size(1) + 0

var (
	errBusy = errors.New("busy")
	ErrBusy = errBusy
	timers  = sync.Pool{New: func() any { return time.NewTimer(time.Hour) }}
	alias   = slots
	slots   = make(chan struct{}, slotCount)
	once    sync.Once
	lazy    chan int
	filled  chan int
)

type fullError struct{ limit int }

func (*fullError) Error() string { return "full" }

var (
	errFull       = &fullError{limit: 1}
	ErrFull error = errFull
)

func Overflow() error { return errFull }

func init() {
	filled = make(chan int, 1)
	filled <- 1
}

func UseGlobals() error {
	once.Do(func() { lazy = make(chan int) })
	slots <- struct{}{}
	defer func() { <-alias }()
	filled <- <-filled
	timer := timers.Get().(*time.Timer)
	defer timers.Put(timer)
	timer.Reset(time.Second)
	select {
	case <-lazy:
	case <-timer.C:
	}
	return errBusy
}

func add(a, b int) int { return a + b }

func JoinOnOnce() int {
	future := sync.OnceValues(func() (int, int) {
		time.Sleep(time.Second)
		return 1, 2
	})
	go future()
	return add(future())
}
