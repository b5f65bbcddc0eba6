// # Text Justification
//
// A receipt printer has a fixed-width font, and paragraphs should line up with both margins. Break
// `words` into lines of exactly `maxWidth` characters, and return the lines.
//
// 1. Keep the words in order, and put as many on each line as will fit with at least one space
//    between them.
// 2. Distribute a line's spaces as evenly as possible among the gaps between its words. If they don't
//    divide evenly, the leftmost gaps get one extra space each.
// 3. The last line, and any line with only one word, is left-aligned: it has single spaces between
//    words and is padded with spaces on the right.
// 4. There are 1 to 100,000 words of 1 to 20 ASCII letters or symbols. `maxWidth` is at most 100, and
//    no word is longer than that width. Use linear time.
//
// Example, for a width of 13:
//
//	"we  ship it a"
//	"little       "
//	"earlier  each"
//	"week or so   "
//
// How it's tested: examples and random paragraphs are checked against a simple model. The time for
// 100,000 words is compared with the time for a few hundred.

package justify

func fullJustify(words []string, maxWidth int) []string {
	panic("step 1: choose the words for each line, then format it")
}
