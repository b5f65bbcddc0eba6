// # Gas Station
//
// A delivery van drives a circular route and can refuel at every stop. Return the index of the
// station from which it can complete the circuit, or -1 if there is none.
//
// 1. Station `i` provides `gas[i]` units, and driving from it to the next station takes `cost[i]`
//    units. The first station follows the last one.
// 2. The tank starts empty and has unlimited capacity. The van may arrive with exactly zero fuel.
// 3. There are 1 to 100,000 stations, and at most one of them works. Amounts are from 0 to 10,000.
// 4. Use O(n) time.
//
// Example: with `gas = [3, 1, 6]` and `cost = [2, 5, 3]`, the result is 2. The van arrives at the
// next three stations with 3, 4 and 0 units.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. The time
// for 100,000 stations is compared with the time for a short route.

package circuit

func canCompleteCircuit(gas []int, cost []int) int {
	panic("step 1: restart after each station where the tank runs dry")
}
