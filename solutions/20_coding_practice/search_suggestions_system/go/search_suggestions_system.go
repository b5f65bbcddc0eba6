package suggestions

import (
	"slices"
	"strings"
)

func suggestedProducts(products []string, searchWord string) [][]string {
	sorted := slices.Sorted(slices.Values(products))
	suggestions := make([][]string, len(searchWord))
	for i := range suggestions {
		prefix := searchWord[:i+1]
		first, _ := slices.BinarySearch(sorted, prefix)
		for _, product := range sorted[first:min(first+3, len(sorted))] {
			if strings.HasPrefix(product, prefix) {
				suggestions[i] = append(suggestions[i], product)
			}
		}
	}
	return suggestions
}
