package bisect

func firstBadVersion(n int) int {
	// Every version before low is good, and high is bad.
	low, high := 1, n
	for low < high {
		if middle := low + (high-low)/2; isBadVersion(middle) {
			high = middle
		} else {
			low = middle + 1
		}
	}
	return low
}
