package problem

import (
	"syscall"
	"time"
	"unsafe"
)

var (
	kernel32       = syscall.NewLazyDLL("kernel32.dll")
	counter        = kernel32.NewProc("QueryPerformanceCounter")
	ticksPerSecond = query(kernel32.NewProc("QueryPerformanceFrequency"))
)

// wallTime returns the wall-clock time since an arbitrary moment. It reads the performance counter,
// because time.Now advances in ticks of up to 15.6 ms.
func wallTime() time.Duration {
	ticks := query(counter)
	// Converting all of the ticks at once would overflow.
	seconds, rest := ticks/ticksPerSecond, ticks%ticksPerSecond
	return time.Duration(seconds)*time.Second + time.Duration(rest*int64(time.Second)/ticksPerSecond)
}

// query returns the value that a function writes to its only argument.
func query(function *syscall.LazyProc) int64 {
	var value int64
	// SAFETY: both functions write one 64-bit integer, and Call keeps it alive.
	if succeeded, _, err := function.Call(uintptr(unsafe.Pointer(&value))); succeeded == 0 {
		panic(err)
	}
	return value
}
