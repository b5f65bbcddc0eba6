package counter

// Growth returns a counter's increase, allowing for counter resets.
func Growth(samples []float64) (increase float64, ok bool) {
	for i := 1; i < len(samples); i++ {
		previous := samples[i-1]
		if samples[i] < previous {
			previous = 0 // The counter was reset.
		}
		increase += samples[i] - previous
	}
	return increase, len(samples) >= 2
}
