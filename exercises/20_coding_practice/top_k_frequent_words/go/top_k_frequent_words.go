// # Top K Frequent Words
//
// A search page shows the most popular queries of the last hour. The list must not flicker between
// refreshes, so ties need a fixed order. Return the `k` most frequent of the `words`.
//
// 1. Order the result from the highest count to the lowest.
// 2. Order words with equal counts alphabetically. The same order decides which words make the cut.
// 3. There are 1 to 70,000 words of 1 to 10 letters from `a` to `z`. `k` is between 1 and the number
//    of distinct words.
// 4. Use O(n log n) time or less. Aim for O(n log k).
//
// Example: `topKFrequent([]string{"tea", "pie", "tea", "jam"}, 2)` returns `["tea", "jam"]`.
//
// How it's tested: examples and random slices are checked against a brute-force solution. The time
// for 32,000 distinct words is compared with the time for a few hundred.

package frequent

func topKFrequent(words []string, k int) []string {
	panic("step 1: count the words and select the top k")
}
