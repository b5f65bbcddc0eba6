// Package answer stands in for a learner's code. The tests refer to its lines by their comments.
package answer

import (
	"sync"
	"time"
)

func SendToNobody() {
	make(chan int) <- 1 // send
}

func LockTwice() {
	var mu sync.Mutex
	mu.Lock()
	mu.Lock() // relock
}

func Leak() {
	for range 2 {
		go func() { // go
			<-make(chan int) // receive
		}()
	}
}

func LeakInGroup() {
	var group sync.WaitGroup
	group.Go(func() { // group
		for {
			time.Sleep(time.Second) // tick
		}
	})
}

func SleepLocked(mu *sync.Mutex) {
	mu.Lock() // lock
	defer mu.Unlock()
	time.Sleep(time.Second) // sleep
}

func SelectLocked(mu *sync.Mutex) {
	mu.Lock()
	defer mu.Unlock()
	select { // select
	case <-make(chan int):
	case <-time.After(time.Second):
	}
}

func Spin(yield func()) {
	for {
		yield() // spin
	}
}
