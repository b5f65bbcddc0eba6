package operators_test

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/expression_add_operators/go"
	"kit/check"
	"kit/problem"
)

var addOperators = problem.Func("addOperators", answer.UnderTest)

// expressions returns every valid way to insert operators.
func expressions(num string) (all []string) {
	for end := 1; end == 1 || end <= len(num) && num[0] != '0'; end++ {
		if end == len(num) {
			return append(all, num)
		}
		for _, rest := range expressions(num[end:]) {
			all = append(all, num[:end]+"+"+rest, num[:end]+"-"+rest, num[:end]+"*"+rest)
		}
	}
	return all
}

func evaluate(expression string) (sum int) {
	for term := range strings.SplitSeq(strings.ReplaceAll(expression, "-", "+-"), "+") {
		product := 1
		for factor := range strings.SplitSeq(term, "*") {
			value, _ := strconv.Atoi(factor)
			product *= value
		}
		sum += product
	}
	return sum
}

func solutions(num string, target int) []string {
	return slices.DeleteFunc(expressions(num), func(expression string) bool { return evaluate(expression) != target })
}

func TestOperandsMayHaveSeveralDigits(t *testing.T) {
	addOperators.Call(t, "7", 7).Returns([]string{"7"})
	addOperators.Call(t, "1234", 46).Returns([]string{"12+34"})
	addOperators.Call(t, "100", 100).Returns([]string{"100"})
}

func TestHasNoUnaryMinus(t *testing.T) {
	addOperators.Call(t, "7", -7).Returns([]string{})
}

func TestMultiplicationTakesPrecedence(t *testing.T) {
	addOperators.Call(t, "234", -10).Returns([]string{"2-3*4"})
	addOperators.Call(t, "234", 20).Returns([]string{})
}

func TestRejectsLeadingZeros(t *testing.T) {
	addOperators.Call(t, "306", 9).ReturnsInAnyOrder([]string{"3+0+6", "3-0+6"})
	addOperators.Call(t, "00", 0).ReturnsInAnyOrder([]string{"0+0", "0-0", "0*0"})
}

func TestMatchesBruteForceOnRandomDigits(t *testing.T) {
	for rng, size := range check.Cases(150, 6) {
		num := problem.String(rng, size, "0012359")
		target := evaluate(check.Pick(rng, expressions(num)...))
		addOperators.Call(t, num, target).ReturnsInAnyOrder(solutions(num, target))
	}
}

func TestValuesMayExceedAnInt32(t *testing.T) {
	addOperators.Large(t, "2147483647", math.MaxInt32).Returns([]string{"2147483647"})
	addOperators.Large(t, "2147483648", math.MinInt32).Returns([]string{})
}

func TestLongInputsAreFastEnough(t *testing.T) {
	addOperators.Large(t, "987654321", 9_995).Returns([]string{"9876+5*4*3*2-1"})
	addOperators.Large(t, "0000000000", 0).ReturnsInAnyOrder(expressions("0000000000"))
}
