package roman

import "strings"

var letterValues = map[byte]int{'I': 1, 'V': 5, 'X': 10, 'L': 50, 'C': 100, 'D': 500, 'M': 1000}

// symbols is a slice because the order matters.
var symbols = []struct {
	text  string
	value int
}{
	{"M", 1000}, {"CM", 900}, {"D", 500}, {"CD", 400},
	{"C", 100}, {"XC", 90}, {"L", 50}, {"XL", 40},
	{"X", 10}, {"IX", 9}, {"V", 5}, {"IV", 4},
	{"I", 1},
}

func romanToInt(s string) int {
	total := 0
	for i := range len(s) {
		value := letterValues[s[i]]
		if i+1 < len(s) && value < letterValues[s[i+1]] {
			total -= value
		} else {
			total += value
		}
	}
	return total
}

func intToRoman(num int) string {
	var numeral strings.Builder
	for _, symbol := range symbols {
		for ; num >= symbol.value; num -= symbol.value {
			numeral.WriteString(symbol.text)
		}
	}
	return numeral.String()
}
