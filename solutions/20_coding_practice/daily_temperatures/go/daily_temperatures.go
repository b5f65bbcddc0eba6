package temperatures

func dailyTemperatures(temperatures []int) []int {
	// A day that never sees a warmer one keeps the zero value.
	waits := make([]int, len(temperatures))
	// The days without a warmer day so far. Their temperatures never increase toward the top.
	var waiting []int
	for today, temperature := range temperatures {
		for len(waiting) > 0 {
			day := waiting[len(waiting)-1]
			if temperatures[day] >= temperature {
				break
			}
			waits[day] = today - day
			waiting = waiting[:len(waiting)-1]
		}
		waiting = append(waiting, today)
	}
	return waits
}
