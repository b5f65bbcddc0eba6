package recent

const windowMillis = 3000

type RecentCounter struct {
	times []int // Oldest first.
}

func Constructor() RecentCounter {
	return RecentCounter{}
}

func (c *RecentCounter) Ping(t int) int {
	// When append moves the slice to a new array, it leaves the dropped times behind.
	c.times = append(c.times, t)
	for c.times[0] < t-windowMillis {
		c.times = c.times[1:]
	}
	return len(c.times)
}
