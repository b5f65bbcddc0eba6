// # Best Time to Buy and Sell Stock with Cooldown
//
// `prices` is a stock's daily price history. Return the maximum profit for a trader who has to wait a
// day after each sale, or 0 if no trade is profitable.
//
// 1. Each day, the trader buys one share, sells one share, or does nothing. The trader starts with no
//    shares and never holds more than one.
// 2. The trader can't buy on the day after a sale. This is the cooldown.
// 3. There are 1 to 90,000 prices between 0 and 1,000.
// 4. Take O(n) time, and aim for O(1) space.
//
// Example: `maxProfit([]int{2, 4, 5, 1, 6})` returns 7: buy, sell, cooldown, buy, sell.
//
// How it's tested: examples and random prices are checked against a brute-force solution. The time
// for 90,000 days is compared with the time for a short history.

package cooldown

func maxProfit(prices []int) int {
	panic("step 1: track the best balance for each state at the end of a day")
}
