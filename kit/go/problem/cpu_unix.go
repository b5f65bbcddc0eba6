//go:build unix

package problem

import (
	"syscall"
	"time"
)

// cpuTime returns the process's time in user mode. The kernel's share, for page faults and output,
// says more about the machine than about the algorithm.
func cpuTime() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		panic(err)
	}
	return time.Duration(usage.Utime.Nano())
}
