package brackets

func isValid(s string) bool {
	var expected []rune // A stack of the closing brackets that are still missing.
	for _, bracket := range s {
		switch bracket {
		case '(':
			expected = append(expected, ')')
		case '[':
			expected = append(expected, ']')
		case '{':
			expected = append(expected, '}')
		default:
			top := len(expected) - 1
			if top < 0 || expected[top] != bracket {
				return false
			}
			expected = expected[:top]
		}
	}
	return len(expected) == 0
}
