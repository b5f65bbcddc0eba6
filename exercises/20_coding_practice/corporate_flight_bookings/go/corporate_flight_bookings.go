// # Corporate Flight Bookings
//
// An airline runs `n` shuttle flights, one per day, and companies book seats for whole ranges of days.
// Return a slice with the total number of seats booked on each flight, in order.
//
// 1. The flights are numbered from 1 to `n`. A flight without bookings has a total of 0.
// 2. A booking `[first, last, seats]` adds `seats` to every flight from `first` through `last`,
//    inclusive. Each booking is valid, and `seats` is between 1 and 10,000.
// 3. There are 1 to 64,000 flights and 1 to 64,000 bookings.
// 4. The time per booking must not grow in proportion to the length of its range.
//
// Example: `corpFlightBookings([][]int{{1, 2, 5}, {2, 3, 7}}, 4)` returns `[5, 12, 7, 0]`.
//
// How it's tested: examples and random bookings are checked against a brute-force solution. One test
// measures how the time grows when the bookings become both longer and more numerous.

package bookings

func corpFlightBookings(bookings [][]int, n int) []int {
	panic("step 1: record where each booking starts and stops")
}
