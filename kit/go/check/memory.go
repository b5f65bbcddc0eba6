package check

import "runtime"

// Allocated returns the number of heap bytes that are allocated while f runs, including garbage.
// Tests that measure memory must not import kit/turns, because the race detector changes the numbers.
func Allocated(f func()) int64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return int64(after.TotalAlloc - before.TotalAlloc)
}

// Retained returns how much the live heap grows, in bytes, while f's result is kept. The runtime
// adds a few kilobytes of noise.
func Retained(f func() any) int64 {
	before := liveBytes()
	defer runtime.KeepAlive(f())
	return liveBytes() - before
}

func liveBytes() int64 {
	// A sync.Pool's contents survive one collection.
	runtime.GC()
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}
