package simplify

import "strings"

func simplifyPath(path string) string {
	// A stack of the directories from the root down to the current one.
	var names []string
	for name := range strings.SplitSeq(path, "/") {
		switch name {
		case "", ".":
		// Repeated slashes produce empty names. Neither changes the directory.
		case "..":
			if len(names) > 0 {
				names = names[:len(names)-1]
			}
		default:
			names = append(names, name)
		}
	}

	// Join allocates once, whereas += in a loop would copy the result for every name.
	return "/" + strings.Join(names, "/")
}
