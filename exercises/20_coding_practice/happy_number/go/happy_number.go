// # Happy Number
//
// If each number in a bounded sequence is determined by the previous one, the sequence eventually
// repeats. Start with `n`, and keep replacing the number with the sum of the squares of its decimal
// digits. Return whether `n` is happy, which means that the sequence reaches 1.
//
// 1. `n` is between 1 and 2^31 - 1. The number 1 is happy.
// 2. The function must return even if the sequence never reaches 1. Aim for O(1) space.
//
// Example: the sequence 7, 49, 97, 130, 10, 1 shows that 7 is happy. 4 is not, because it leads back
// to itself: 4, 16, 37, 58, 89, 145, 42, 20, 4.
//
// How it's tested: the numbers up to 300 and random large ones are checked against a simulation.

package happy

func isHappy(n int) bool {
	panic("step 1: follow the sequence until it repeats")
}
