package problem

import "math"

// RequireShare fails the running call unless an outcome with this probability can plausibly occur hits
// times in that many tries. A test can't seed the answer's random numbers, so the margin is over six
// standard deviations, and the message leaves out hits, which varies between runs.
func RequireShare(outcome string, hits, tries int, probability float64) {
	mean := float64(tries) * probability
	// The constant covers rare outcomes, whose distribution has a longer tail than the normal one.
	margin := 6*math.Sqrt(mean*(1-probability)) + 10
	if math.Abs(float64(hits)-mean) <= margin {
		return
	}

	direction := "often"
	if float64(hits) < mean {
		direction = "rarely"
	}
	expected := withCommas(int(math.Round(mean)))
	Reject("%s too %s (expected about %s times in %s tries)", outcome, direction, expected, withCommas(tries))
}
