package roman

// These export your functions to the tests, which are in a package of their own.
var (
	ParserUnderTest    func(s string) int   = romanToInt
	FormatterUnderTest func(num int) string = intToRoman
)
