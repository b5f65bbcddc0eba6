package version

import (
	"slices"
	"strconv"
	"strings"
)

func compareVersion(version1 string, version2 string) int {
	return slices.Compare(components(version1), components(version2))
}

// components returns a version's numbers, without trailing zeros.
func components(version string) []int {
	var numbers []int
	for part := range strings.SplitSeq(version, ".") {
		number, _ := strconv.Atoi(part) // The rules guarantee a valid number.
		numbers = append(numbers, number)
	}
	for len(numbers) > 0 && numbers[len(numbers)-1] == 0 {
		numbers = numbers[:len(numbers)-1]
	}
	return numbers
}
