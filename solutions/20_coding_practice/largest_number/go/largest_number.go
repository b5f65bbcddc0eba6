package largest

import (
	"slices"
	"strconv"
	"strings"
)

func largestNumber(nums []int) string {
	tiles := make([]string, len(nums))
	for i, num := range nums {
		tiles[i] = strconv.Itoa(num)
	}

	// a goes first if a+b is the larger number. Both have the same length, so compare them as strings.
	slices.SortFunc(tiles, func(a, b string) int { return strings.Compare(b+a, a+b) })

	// A zero only comes first if all the tiles are zeros.
	if tiles[0] == "0" {
		return "0"
	}
	return strings.Join(tiles, "")
}
