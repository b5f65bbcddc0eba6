package reverse

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(n uint32) uint32 = reverseBits
