package reverse_test

import (
	"math"
	"math/bits"
	"testing"

	answer "exercises/20_coding_practice/reverse_low_bits/go"
	"kit/check"
	"kit/problem"
)

var reverseBits = problem.Func("reverseBits", answer.UnderTest)

func TestLeadingZerosBecomeTrailingZeros(t *testing.T) {
	reverseBits.Call(t, uint32(6)).Returns(uint32(1_610_612_736))
}

func TestAllZerosAndAllOnes(t *testing.T) {
	for _, n := range []uint32{0, math.MaxUint32} {
		reverseBits.Call(t, n).Returns(n)
	}
}

func TestEachBitMovesToTheOppositePosition(t *testing.T) {
	for bit := range 32 {
		reverseBits.Call(t, uint32(1)<<bit).Returns(uint32(1) << (31 - bit))
	}
}

func TestMatchesTheLibraryOnRandomNumbers(t *testing.T) {
	for rng, width := range check.Cases(200, 32) {
		n := rng.Uint32() >> (32 - width)
		reverseBits.Call(t, n).Returns(bits.Reverse32(n))
	}
}
