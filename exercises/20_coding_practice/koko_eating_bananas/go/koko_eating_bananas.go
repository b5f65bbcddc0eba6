// # Koko Eating Bananas
//
// Koko the gorilla has several `piles` of bananas and `h` hours to eat them. Return the lowest whole
// number of bananas per hour at which she can finish. The same question comes up when you throttle a
// batch job that has a deadline.
//
// 1. At a speed of `s`, a pile of `p` bananas takes `p / s` hours, rounded up, because she never works
//    on two piles in the same hour.
// 2. There are 1 to 20,000 piles of 1 to 10^9 bananas. `h` is between the number of piles and 10^9.
// 3. Use O(n log m) time for n piles of at most m bananas.
//
// Example: `minEatingSpeed([]int{4, 9, 5}, 5)` returns 5. At a speed of 4, she would need 1 + 3 + 2
// hours.
//
// How it's tested: examples and random piles are checked by trying every speed. With up to 10^9 bananas
// in a pile, that approach exceeds the time limit. Many piles are also timed against a few.

package koko

func minEatingSpeed(piles []int, h int) int {
	panic("step 1: binary search for the lowest feasible speed")
}
