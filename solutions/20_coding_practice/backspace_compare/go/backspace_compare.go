package backspace

func backspaceCompare(s string, t string) bool {
	for {
		s, t = trimDeleted(s), trimDeleted(t)
		if s == "" || t == "" {
			return s == t
		}
		if s[len(s)-1] != t[len(t)-1] {
			return false
		}
		s, t = s[:len(s)-1], t[:len(t)-1]
	}
}

// trimDeleted returns the keystrokes up to and including the last letter that survives.
func trimDeleted(keys string) string {
	pending := 0
	for i := len(keys) - 1; i >= 0; i-- {
		switch {
		case keys[i] == '#':
			pending++
		case pending > 0:
			pending--
		default:
			return keys[:i+1]
		}
	}
	return ""
}
