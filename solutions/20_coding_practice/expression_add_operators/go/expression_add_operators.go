package operators

func addOperators(num string, target int) []string {
	var found []string

	// The value of expression is total + term. They are separate because * changes only the last term.
	var search func(rest, expression string, total, term int)
	search = func(rest, expression string, total, term int) {
		if rest == "" {
			if total+term == target {
				found = append(found, expression)
			}
			return
		}

		value := 0
		for i, digit := range rest {
			value = value*10 + int(digit-'0')
			operand, after := rest[:i+1], rest[i+1:]
			if expression == "" {
				search(after, operand, 0, value)
			} else {
				search(after, expression+"+"+operand, total+term, value)
				search(after, expression+"-"+operand, total+term, -value)
				search(after, expression+"*"+operand, total, term*value)
			}

			if value == 0 {
				break // A longer operand would have a leading zero.
			}
		}
	}

	search(num, "", 0, 0)
	return found
}
