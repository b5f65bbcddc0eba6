package koko

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(piles []int, h int) int = minEatingSpeed
