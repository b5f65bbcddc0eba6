package fill

// UnderTest exports your function to the tests, which are in a package of their own.
var UnderTest func(image [][]int, sr int, sc int, color int) [][]int = floodFill
