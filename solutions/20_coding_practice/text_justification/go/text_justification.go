package justify

import "strings"

func fullJustify(words []string, maxWidth int) []string {
	var lines []string
	for len(words) > 0 {
		count := countFitting(words, maxWidth)
		line := words[:count]
		words = words[count:]

		if len(words) == 0 || len(line) == 1 {
			lines = append(lines, alignLeft(line, maxWidth))
		} else {
			lines = append(lines, justify(line, maxWidth))
		}
	}
	return lines
}

// countFitting returns how many of the first words fit on a line.
func countFitting(words []string, width int) int {
	// Only the words after the first need a space before them.
	count, used := 1, len(words[0])
	for count < len(words) && used+1+len(words[count]) <= width {
		used += 1 + len(words[count])
		count++
	}
	return count
}

func alignLeft(words []string, width int) string {
	text := strings.Join(words, " ")
	return text + strings.Repeat(" ", width-len(text))
}

// justify spreads two or more words across the whole width.
func justify(words []string, width int) string {
	spaces := width
	for _, word := range words {
		spaces -= len(word)
	}
	gaps := len(words) - 1
	gapWidth, widerGaps := spaces/gaps, spaces%gaps

	var line strings.Builder
	for i, word := range words[:gaps] {
		line.WriteString(word)
		line.WriteString(strings.Repeat(" ", gapWidth))
		if i < widerGaps {
			line.WriteByte(' ')
		}
	}
	line.WriteString(words[gaps])
	return line.String()
}
