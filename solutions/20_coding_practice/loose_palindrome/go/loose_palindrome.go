package palindrome

import "unicode"

func isPalindrome(s string) bool {
	for left, right := 0, len(s)-1; left < right; {
		// The string is ASCII, so each byte is a whole character.
		switch a, b := rune(s[left]), rune(s[right]); {
		case !isAlphanumeric(a):
			left++
		case !isAlphanumeric(b):
			right--
		case unicode.ToLower(a) != unicode.ToLower(b):
			return false
		default:
			left, right = left+1, right-1
		}
	}
	return true
}

func isAlphanumeric(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r)
}
