package sqrt

func mySqrt(x int) int {
	// low is small enough, and high is too large. A 32-bit number has a 16-bit root.
	low, high := 0, min(x+1, 1<<16)
	for high-low > 1 {
		if middle := low + (high-low)/2; middle*middle <= x {
			low = middle
		} else {
			high = middle
		}
	}
	return low
}
