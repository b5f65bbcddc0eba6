package replay

import "strings"

// Replay returns the table that the log describes, and the number of valid bytes. The database
// truncates the log to that length before it appends its next line.
func Replay(log string) (table map[string]string, valid int) {
	table = map[string]string{}
	for {
		line, _, complete := strings.Cut(log[valid:], "\n")
		if !complete {
			return table, valid
		}
		if key, value, isSet := strings.Cut(line, "="); isSet {
			table[key] = value
		} else {
			delete(table, key)
		}
		valid += len(line) + 1
	}
}
