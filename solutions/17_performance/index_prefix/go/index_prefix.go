package indexes

import "slices"

// Useful returns the length of the index's usable leftmost prefix: the columns that narrow a search.
// The query compares the columns in equal using =, and those in ranges using < or >. Both are in
// arbitrary order, and no column appears in both.
func Useful(index, equal, ranges []string) int {
	for i, column := range index {
		if slices.Contains(ranges, column) {
			return i + 1
		}
		if !slices.Contains(equal, column) {
			return i
		}
	}
	return len(index)
}
