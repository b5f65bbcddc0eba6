//go:build unix

package problem

import "time"

var origin = time.Now()

// wallTime returns the wall-clock time since an arbitrary moment.
func wallTime() time.Duration {
	return time.Since(origin)
}
