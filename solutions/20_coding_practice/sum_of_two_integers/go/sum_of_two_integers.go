package adder

func getSum(a int, b int) int {
	// Each round moves the carries one place to the left. They eventually fall off the end of the word,
	// which is also why two's complement needs no special case for negative numbers.
	for b != 0 {
		sumWithoutCarries := a ^ b
		carries := (a & b) << 1
		a, b = sumWithoutCarries, carries
	}
	return a
}
