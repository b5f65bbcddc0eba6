package codec

import (
	"strconv"
	"strings"
)

type Codec struct{}

// Encode writes a length prefix before each string, so ["to", ""] becomes "2:to0:".
func (c *Codec) Encode(strs []string) string {
	var message strings.Builder
	for _, text := range strs {
		// len counts bytes, which is also what the decoder slices by.
		message.WriteString(strconv.Itoa(len(text)))
		message.WriteByte(':')
		message.WriteString(text)
	}
	return message.String()
}

// Decode trusts its input. A decoder for a real network would report a bad length as an error.
func (c *Codec) Decode(message string) []string {
	var strs []string
	for message != "" {
		// A length contains no colon, so the first one ends the prefix. The text is never searched.
		prefix, rest, _ := strings.Cut(message, ":")
		length, _ := strconv.Atoi(prefix)

		strs = append(strs, rest[:length])
		message = rest[length:]
	}
	return strs
}
