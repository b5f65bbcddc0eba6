package window

func longestWithin(costs []int, budget int) (start, end int) {
	left, sum := 0, 0
	for right, cost := range costs {
		sum += cost
		for sum > budget {
			sum -= costs[left]
			left++
		}
		if right+1-left > end-start {
			start, end = left, right+1
		}
	}
	return start, end
}
