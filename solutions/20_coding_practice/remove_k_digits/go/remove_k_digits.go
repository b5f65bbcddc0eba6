package digits

import "strings"

func removeKdigits(num string, k int) string {
	kept := make([]byte, 0, len(num))
	for _, digit := range []byte(num) {
		// An earlier digit outweighs all later ones, so remove a digit as soon as a smaller one follows.
		for k > 0 && len(kept) > 0 && kept[len(kept)-1] > digit {
			kept = kept[:len(kept)-1]
			k--
		}
		kept = append(kept, digit)
	}

	// If removals remain, the digits are in ascending order, so the last ones are the largest.
	kept = kept[:len(kept)-k]

	smallest := strings.TrimLeft(string(kept), "0")
	if smallest == "" {
		return "0"
	}
	return smallest
}
