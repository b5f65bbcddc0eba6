package happy

func isHappy(n int) bool {
	// 1 leads to itself, so every sequence ends in a cycle.
	slow, fast := n, next(n)
	for slow != fast {
		slow, fast = next(slow), next(next(fast))
	}
	return slow == 1
}

func next(n int) (sum int) {
	for ; n > 0; n /= 10 {
		digit := n % 10
		sum += digit * digit
	}
	return sum
}
