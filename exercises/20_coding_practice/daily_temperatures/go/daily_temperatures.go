// # Daily Temperatures
//
// A weather app shows, for each day of its forecast, how long you have to wait for warmer weather.
//
// 1. For each day, in order, return the number of days until the next one with a strictly higher
//    temperature. An equal temperature doesn't count.
// 2. If no later day is warmer, the entry is 0.
// 3. There are 1 to 150,000 temperatures, each between 30 and 100. Use O(n) time.
//
// Example: `dailyTemperatures([]int{64, 62, 63, 66, 66})` returns `[3, 1, 1, 0, 0]`.
//
// How it's tested: examples and random slices are checked against a brute-force solution. The time for
// 128,000 days is compared with the time for a short forecast.

package temperatures

func dailyTemperatures(temperatures []int) []int {
	panic("step 1: track the days that are still waiting for a warmer one")
}
