package problem

import (
	"syscall"
	"time"
)

// cpuTime returns the process's time in user mode.
func cpuTime() time.Duration {
	var created, exited, kernel, user syscall.Filetime
	process, err := syscall.GetCurrentProcess()
	if err == nil {
		err = syscall.GetProcessTimes(process, &created, &exited, &kernel, &user)
	}
	if err != nil {
		panic(err)
	}
	// Filetime.Nanoseconds is for dates, and would subtract an epoch.
	return (time.Duration(user.HighDateTime)<<32 | time.Duration(user.LowDateTime)) * 100
}
