package cookies

import "slices"

func findContentChildren(g []int, s []int) int {
	appetites, served := slices.Sorted(slices.Values(g)), 0
	for _, size := range slices.Sorted(slices.Values(s)) {
		if served < len(appetites) && size >= appetites[served] {
			served++
		}
	}
	return served
}
