package bookings

func corpFlightBookings(bookings [][]int, n int) []int {
	// At first, this is a difference array: each entry is the change from the previous flight.
	// The extra entry is for the bookings that include the last flight.
	totals := make([]int, n+1)
	for _, booking := range bookings {
		first, last, seats := booking[0], booking[1], booking[2]
		// Flight f is at index f - 1, so index last is the first flight after the booking.
		totals[first-1] += seats
		totals[last] -= seats
	}

	// The prefix sums of the differences are the totals.
	for i := 1; i < n; i++ {
		totals[i] += totals[i-1]
	}
	return totals[:n]
}
