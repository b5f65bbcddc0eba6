// # Reverse Bits
//
// Some wire formats send the least significant bit first, and others send the most significant bit
// first. Reverse the bits of the 32-bit field `n`, and return the result. `bits.Reverse32` passes, but
// interviewers ask for the loop, so write it yourself.
//
// 1. Swap bit 0 with bit 31, bit 1 with bit 30, and so on.
// 2. Leading zeros are reversed too, so they become trailing zeros.
// 3. Both `n` and the result are unsigned, between 0 and 2^32 - 1.
//
// Example: 6 is `110` in binary, preceded by 29 zeros. The result is `011` followed by 29 zeros, which
// is 1,610,612,736.
//
// How it's tested: single bits, all zeros, all ones and random numbers are checked against
// `bits.Reverse32`.

package reverse

func reverseBits(n uint32) uint32 {
	panic("step 1: move the bits into the result one at a time")
}
