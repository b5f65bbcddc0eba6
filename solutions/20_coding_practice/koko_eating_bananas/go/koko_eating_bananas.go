package koko

import "slices"

func minEatingSpeed(piles []int, h int) int {
	// The largest pile's size is always fast enough, because each pile then takes one hour.
	low, high := 1, slices.Max(piles)
	for low < high {
		speed := low + (high-low)/2
		if hoursNeeded(piles, speed) <= h {
			high = speed // This speed works, but a lower one might too.
		} else {
			low = speed + 1
		}
	}
	return low
}

func hoursNeeded(piles []int, speed int) int {
	hours := 0
	for _, pile := range piles {
		// Integer division truncates, so adding speed - 1 first rounds up.
		hours += (pile + speed - 1) / speed
	}
	return hours
}
