package adder_test

import (
	"embed"
	"go/ast"
	"go/token"
	"testing"

	answer "exercises/20_coding_practice/sum_of_two_integers/go"
	"kit/check"
	"kit/problem"
)

var getSum = problem.Func("getSum", answer.UnderTest)

//go:embed [^._]*.go
var sources embed.FS

func TestAddsWithoutACarry(t *testing.T) {
	getSum.Call(t, 0, 0).Returns(0)
	getSum.Call(t, 5, 2).Returns(7)
}

func TestCarries(t *testing.T) {
	getSum.Call(t, 5, 7).Returns(12)
	getSum.Call(t, 511, 1).Returns(512)
	getSum.Call(t, 1000, 1000).Returns(2000)
}

func TestAddsNegativeNumbers(t *testing.T) {
	for _, pair := range [][]int{{-1, 0}, {0, -1}, {-1000, -1000}, {3, -8}, {-1, 1}, {8, -3}, {1000, -1000}} {
		getSum.Call(t, pair[0], pair[1]).Returns(pair[0] + pair[1])
	}
}

func TestMatchesAdditionOnRandomPairs(t *testing.T) {
	for rng, size := range check.Cases(600, 1000) {
		pair := problem.Ints(rng, 2, -size, size)
		getSum.Call(t, pair[0], pair[1]).Returns(pair[0] + pair[1])
	}
}

func TestDoesNotAddOrSubtract(t *testing.T) {
	getSum.Call(t, 1, 2).Returns(3)

	const expected = "no addition or subtraction"
	problem.ForbidNames(t, sources, expected,
		"math/bits.Add*", "math/bits.Sub*", "math.FMA", "math/big.*", "sync/atomic.*")

	counterSteps := map[ast.Stmt]bool{}
	problem.ForbidSyntax(t, sources, expected, func(_ *ast.File, node ast.Node) bool {
		switch node := node.(type) {
		case *ast.ForStmt:
			counterSteps[node.Post] = stepsItsOwnCounter(node)
		case *ast.IncDecStmt:
			return !counterSteps[node]
		case *ast.AssignStmt:
			return node.Tok == token.ADD_ASSIGN || node.Tok == token.SUB_ASSIGN
		case *ast.BinaryExpr:
			return (node.Op == token.ADD || node.Op == token.SUB) && containsAName(node)
		}
		return false
	})
}

// stepsItsOwnCounter reports whether a loop increments or decrements a variable that it starts at a literal.
func stepsItsOwnCounter(loop *ast.ForStmt) bool {
	start, declares := loop.Init.(*ast.AssignStmt)
	step, steps := loop.Post.(*ast.IncDecStmt)
	if !declares || !steps || start.Tok != token.DEFINE {
		return false
	}
	// A conversion, as in uint(0), doesn't count as a name.
	first := start.Rhs[0]
	if conversion, ok := first.(*ast.CallExpr); ok && len(conversion.Args) == 1 {
		first = conversion.Args[0]
	}
	counter, ok := step.X.(*ast.Ident)
	return ok && counter.Name == start.Lhs[0].(*ast.Ident).Name && !containsAName(first)
}

func containsAName(expression ast.Expr) bool {
	for node := range ast.Preorder(expression) {
		if _, ok := node.(*ast.Ident); ok {
			return true
		}
	}
	return false
}
