// # Largest Rectangle in Histogram
//
// A bar chart shows how many machines are idle in each hour. A job needs a fixed number of machines
// for several consecutive hours. Return the most machine-hours that it can get, which is the area of
// the largest rectangle under `heights`.
//
// 1. Each bar has width 1. A rectangle spans adjacent bars and is as tall as the shortest of them.
// 2. There are 1 to 250,000 bars with heights between 0 and 10,000. Heights may repeat.
// 3. Use O(n) time. Trying every range of bars is too slow.
//
// Example: `largestRectangleArea([]int{1, 4, 5, 3, 1})` returns 9, for the three bars in the middle.
//
// How it's tested: examples and random charts are checked against a brute-force solution. The time
// for 128,000 bars is compared with the time for a small chart.

package histogram

func largestRectangleArea(heights []int) int {
	panic("step 1: find how far each bar extends on both sides")
}
