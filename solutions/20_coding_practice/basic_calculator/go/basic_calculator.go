package calculator

// precedence is 0 for '(', so no operator is applied across an open parenthesis.
var precedence = map[byte]int{'(': 0, '+': 1, '-': 1, '*': 2, '/': 2}

// calculate uses the shunting-yard algorithm, with one stack of values and one of operators.
func calculate(s string) int {
	// The outer parentheses apply the operators that are still pending at the end.
	s = "(" + s + ")"

	var e evaluator
	for i := range len(s) {
		switch char := s[i]; {
		case isDigit(char):
			if !isDigit(s[i-1]) {
				e.values = append(e.values, 0)
			}
			last := len(e.values) - 1
			e.values[last] = e.values[last]*10 + int(char-'0')
		case char == '(':
			e.operators = append(e.operators, char)
		case char == ')':
			for e.topOperator() != '(' {
				e.apply()
			}
			e.popOperator()
		default:
			// Applying operators of equal precedence too makes them go from left to right.
			for precedence[e.topOperator()] >= precedence[char] {
				e.apply()
			}
			e.operators = append(e.operators, char)
		}
	}
	return e.values[0]
}

func isDigit(char byte) bool {
	return '0' <= char && char <= '9'
}

type evaluator struct {
	values    []int
	operators []byte
}

func (e *evaluator) topOperator() byte {
	return e.operators[len(e.operators)-1]
}

func (e *evaluator) popOperator() byte {
	operator := e.topOperator()
	e.operators = e.operators[:len(e.operators)-1]
	return operator
}

// apply pops an operator, and replaces the top two values with its result.
func (e *evaluator) apply() {
	last := len(e.values) - 1
	result, right := e.values[last-1], e.values[last]
	switch e.popOperator() {
	case '+':
		result += right
	case '-':
		result -= right
	case '*':
		result *= right
	case '/':
		result /= right // Go's integer division truncates toward zero.
	}
	e.values = append(e.values[:last-1], result)
}
