package roman_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/roman_value/go"
	"kit/problem"
)

var (
	romanToInt = problem.Func("romanToInt", answer.ParserUnderTest)
	intToRoman = problem.Func("intToRoman", answer.FormatterUnderTest)
)

func numeral(n int) string {
	ones := []string{"", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"}
	tens := []string{"", "X", "XX", "XXX", "XL", "L", "LX", "LXX", "LXXX", "XC"}
	hundreds := []string{"", "C", "CC", "CCC", "CD", "D", "DC", "DCC", "DCCC", "CM"}
	return strings.Repeat("M", n/1000) + hundreds[n/100%10] + tens[n/10%10] + ones[n%10]
}

func TestParsesExamples(t *testing.T) {
	romanToInt.Call(t, "LXII").Returns(62)
	romanToInt.Call(t, "MCMXCIV").Returns(1994)
}

func TestParsesEveryNumeral(t *testing.T) {
	for n := 1; n < 4000; n++ {
		romanToInt.Call(t, numeral(n)).Returns(n)
	}
}

func TestFormatsExamples(t *testing.T) {
	intToRoman.Call(t, 62).Returns("LXII")
	intToRoman.Call(t, 1994).Returns("MCMXCIV")
}

func TestFormatsEveryNumber(t *testing.T) {
	for n := 1; n < 4000; n++ {
		intToRoman.Call(t, n).Returns(numeral(n))
	}
}
