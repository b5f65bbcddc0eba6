package calculator_test

import (
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/basic_calculator/go"
	"kit/check"
	"kit/problem"
)

var calculate = problem.Func("calculate", answer.UnderTest)

func TestReadsASingleNumber(t *testing.T) {
	calculate.Call(t, "2147483647").Returns(2147483647)
	calculate.Call(t, "((0))").Returns(0)
}

func TestAppliesPrecedenceAndParentheses(t *testing.T) {
	calculate.Call(t, "2+3*4").Returns(14)
	calculate.Call(t, "2+3*(10-4)/4").Returns(6)
	calculate.Call(t, "4*(1024-24)").Returns(4000)
}

func TestAppliesOperatorsFromLeftToRight(t *testing.T) {
	calculate.Call(t, "9-3-2").Returns(4)
	calculate.Call(t, "7/2*2").Returns(6)
}

func TestDivisionTruncatesTowardZero(t *testing.T) {
	calculate.Call(t, "(1-8)/2").Returns(-3)
	calculate.Call(t, "7/(1-3)").Returns(-3)
	calculate.Call(t, "1-7/2").Returns(-2)
	calculate.Call(t, "(0-2147483647)/2").Returns(-1073741823)
}

func TestEvaluatesRandomExpressions(t *testing.T) {
	for rng, size := range check.Cases(600, 8) {
		e := randomExpression(rng, size)
		calculate.Call(t, e.text).Returns(e.value)
	}
}

func TestLargeExpressionsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 2_000, 256_000, "characters") {
		terms, depth := size/8, size/4
		calculate.Large(t, strings.Repeat("7*3/2-9+", terms)+"0").Returns(terms)
		calculate.Large(t, strings.Repeat("(1+", depth)+"1"+strings.Repeat(")", depth)).Returns(depth + 1)
		calculate.Large(t, strings.Repeat("(", depth)+"1"+strings.Repeat("+1)", depth)).Returns(depth + 1)
	}
}

// The precedence of an expression is that of the operator that is applied last.
const (
	sum = iota
	product
	atom
)

type expression struct {
	text              string
	value, precedence int
}

func randomExpression(rng *rand.Rand, numbers int) expression {
	if numbers == 1 {
		value := rng.IntN(13)
		return expression{strconv.Itoa(value), value, atom}
	}

	split := 1 + rng.IntN(numbers-1)
	left, right := randomExpression(rng, split), randomExpression(rng, numbers-split)
	join := func(operator string, value, precedence int) expression {
		if left.precedence < precedence || rng.IntN(8) == 0 {
			left.text = "(" + left.text + ")"
		}
		if right.precedence <= precedence || rng.IntN(8) == 0 {
			right.text = "(" + right.text + ")"
		}
		return expression{left.text + operator + right.text, value, precedence}
	}

	switch choice := rng.IntN(4); {
	case choice == 0 && right.value != 0:
		return join("/", left.value/right.value, product)
	case choice <= 1:
		return join("*", left.value*right.value, product)
	case choice == 2:
		return join("+", left.value+right.value, sum)
	default:
		return join("-", left.value-right.value, sum)
	}
}
