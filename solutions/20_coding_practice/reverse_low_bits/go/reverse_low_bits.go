package reverse

func reverseBits(n uint32) uint32 {
	var reversed uint32
	for range 32 {
		reversed = reversed<<1 | n&1
		n >>= 1
	}
	return reversed
}
