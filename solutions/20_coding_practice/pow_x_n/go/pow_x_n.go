package power

func myPow(x float64, n int) float64 {
	// An int has 64 bits on today's platforms, so negating -2^31 doesn't overflow.
	if n < 0 {
		x, n = 1/x, -n
	}

	// x runs through the powers 1, 2, 4, 8 and so on, one for each bit of the exponent.
	result := 1.0
	for ; n > 0; n /= 2 {
		if n%2 == 1 {
			result *= x
		}
		x *= x
	}
	return result
}
