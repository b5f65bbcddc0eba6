package decode

// A group is one whose closing bracket hasn't been read yet.
type group struct {
	start int // Where its content starts in the output.
	count int
}

func decodeString(s string) string {
	// Appending to a byte slice takes amortized O(1) time, whereas += copies the whole string.
	var output []byte
	var open []group
	count := 0
	for _, char := range []byte(s) {
		switch {
		case '0' <= char && char <= '9':
			count = count*10 + int(char-'0')
		case char == '[':
			open = append(open, group{start: len(output), count: count})
			count = 0
		case char == ']':
			closed := open[len(open)-1]
			open = open[:len(open)-1]

			// The output already has one copy of the content.
			content := output[closed.start:]
			for range closed.count - 1 {
				output = append(output, content...)
			}
		default:
			output = append(output, char)
		}
	}
	return string(output)
}
