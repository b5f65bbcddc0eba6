package timestamps

// FirstStepBack returns the index of the first out-of-order timestamp, or -1 if there is none.
func FirstStepBack(times []int64) int {
	for i := 1; i < len(times); i++ {
		if times[i] < times[i-1] {
			return i
		}
	}
	return -1
}
