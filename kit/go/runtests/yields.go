package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// scenarioPackage is the import that marks an exercise as concurrent. The inserted code calls it too.
const scenarioPackage = "kit/turns"

var (
	// replacedNames are the names in package sync for which the kit has a version of its own.
	replacedNames = []string{"Mutex", "RWMutex", "Once", "OnceFunc", "OnceValue", "OnceValues"}
	// A predeclared function or conversion isn't atomic, and may be part of a constant.
	predeclared = regexp.MustCompile(`^(append|cap|complex|copy|imag|len|make|max|min|new|real|recover|` +
		`any|bool|byte|rune|string|(u?int|float)\d*)$`)
	// The methods of an atomic value that take exactly one argument
	atomicUpdate = regexp.MustCompile(`\.(Store|Add|Swap|And|Or)$`)
)

// A depth says how much of the code to rewrite.
type depth int

const (
	// everything involves guesses about types, so unusual code may no longer compile.
	everything depth = iota
	statementsOnly
)

// instrument returns the learner's files as the tests run them. Every line keeps its number.
func instrument(own map[string][]byte, d depth) (map[string][]byte, error) {
	sources := map[string][]byte{}
	for name, source := range own {
		file, err := parse(name, source)
		if err != nil {
			return nil, err
		}
		r := &rewriter{editor{file: file, source: source}, name}
		r.insert(file.Name.End(), "; import _backlings "+strconv.Quote(scenarioPackage))
		r.addLine("var _ = _backlings.Yield")
		ast.PreorderStack(file, nil, func(node ast.Node, parents []ast.Node) bool {
			r.statement(node)
			if d == everything {
				r.expression(node, parents)
			}
			return true
		})
		sources[name] = r.apply()
	}
	if d == statementsOnly {
		return sources, nil
	}
	return sources, addReset(sources)
}

type rewriter struct {
	editor
	name string
}

// statement adds a scheduling point before each statement and each deferred call.
func (r *rewriter) statement(node ast.Node) {
	switch node := node.(type) {
	case *ast.BlockStmt:
		r.statements(node.List)
	case *ast.CaseClause:
		r.statements(node.Body)
	case *ast.CommClause:
		r.statements(node.Body)
	case *ast.DeferStmt:
		r.insert(node.End(), "; defer "+r.yield("before the deferred", node.Call))
	case *ast.IfStmt:
		r.condition(node.Cond, node.Init)
	case *ast.ForStmt:
		r.condition(node.Cond, node.Init, node.Post)
		if len(node.Body.List) == 0 {
			r.insert(node.Body.Lbrace+1, r.yield("in", node))
		}
	case *ast.SwitchStmt:
		if call, ok := node.Init.(*ast.ExprStmt); ok {
			r.insert(call.Pos(), "func() { defer "+r.yield("after", call)+"; ")
			r.insert(call.End(), " }()")
		} else if s, ok := node.Init.(*ast.AssignStmt); ok && len(s.Lhs) == 1 && r.mayBeAtomic(s.Rhs[0]) {
			r.yieldAfter(s.Rhs[0])
		}
	case *ast.CallExpr:
		if strings.HasPrefix(r.text(node), `panic("step `) && r.text(node.Fun) == "panic" {
			r.insert(node.Args[0].Pos(), "_backlings.ReportStep(")
			r.insert(node.Args[0].End(), ")")
		}
	}
}

func (r *rewriter) statements(list []ast.Stmt) {
	for _, statement := range list {
		switch statement.(type) {
		case *ast.CaseClause, *ast.CommClause, *ast.EmptyStmt:
		default:
			r.insert(statement.Pos(), r.yield("before", statement)+"; ")
			r.splitUpdate(statement)
		}
	}
}

// condition lets another goroutine run in the middle of `if n.Add(-1); n.Load() == 0`.
func (r *rewriter) condition(condition ast.Expr, earlier ...ast.Stmt) {
	hasCall := func(s ast.Stmt) bool { return s != nil && !r.isSimple(s) }
	if condition != nil && !r.isSimple(condition) && slices.ContainsFunc(earlier, hasCall) {
		// The result of a comparison is untyped, so it combines with any boolean type.
		r.insert(condition.Pos(), "_backlings.YieldAfter("+r.point("before", condition)+", 0) != 0 || ")
	}
}

// splitUpdate makes lost updates visible without the race detector.
func (r *rewriter) splitUpdate(statement ast.Stmt) {
	split := func(target ast.Expr, operator token.Token, operand string) {
		if r.isSimple(statement) {
			r.replace(target.End(), statement.End(), fmt.Sprintf(" = _backlings.YieldAfter(%s, %s %.1s (%s))",
				r.point("in the middle of", statement), r.text(target), operator, operand))
		}
	}
	switch s := statement.(type) {
	case *ast.IncDecStmt:
		split(s.X, s.Tok, "1")
	case *ast.AssignStmt:
		call, isCall := s.Rhs[0].(*ast.CallExpr)
		if s.Tok == token.ADD_ASSIGN || s.Tok == token.SUB_ASSIGN {
			split(s.Lhs[0], s.Tok, r.text(s.Rhs[0]))
		} else if len(s.Lhs) == 1 && r.isSimple(s.Lhs[0]) && isCall && r.text(call.Fun) == "append" {
			r.yieldAfter(call)
		}
	}
}

// expression substitutes the kit's locks, and adds a scheduling point after a call in the middle of a
// statement. The race detector accepts n.Store(n.Load() + 1), but it loses updates.
func (r *rewriter) expression(node ast.Node, parents []ast.Node) {
	switch node := node.(type) {
	case *ast.SelectorExpr:
		if slices.Contains(replacedNames, node.Sel.Name) && r.packageOf(node) == "sync" {
			r.replace(node.X.Pos(), node.X.End(), "_backlings")
			r.addLine("var _ " + r.text(node.X) + ".Locker")
		}
	case *ast.CallExpr:
		if r.mayBeAtomic(node) && r.isOperand(node, parents) && !slices.ContainsFunc(parents, needsConstants) {
			r.yieldAfter(node)
		}
	}
}

// mayBeAtomic accepts every method and every function of the learner's, so the spelling doesn't matter.
func (r *rewriter) mayBeAtomic(expression ast.Expr) bool {
	call, ok := expression.(*ast.CallExpr)
	return ok && !predeclared.MatchString(r.text(call.Fun)) &&
		slices.Contains([]string{"", "sync/atomic"}, r.packageOf(call.Fun))
}

// isOperand reports whether a call has a single result, with which its statement goes on to do more.
func (r *rewriter) isOperand(call *ast.CallExpr, parents []ast.Node) bool {
	switch parent := parents[len(parents)-1].(type) {
	case *ast.ParenExpr:
		return r.isOperand(call, parents[:len(parents)-1])
	case *ast.ExprStmt, *ast.GoStmt, *ast.DeferStmt, *ast.ForStmt:
		return false
	case *ast.IfStmt:
		return parent.Else != nil
	case *ast.UnaryExpr:
		return parent.Op != token.ARROW
	case *ast.AssignStmt:
		return len(parent.Rhs) > 1
	case *ast.ValueSpec:
		return len(parent.Values) > 1
	case *ast.ReturnStmt:
		return len(parent.Results) > 1
	case *ast.CallExpr:
		// In f(g()), g can have several results, unless one of the two names rules that out.
		outer := r.text(parent.Fun)
		return len(parent.Args) != 1 || parent.Fun == call || predeclared.MatchString(outer) ||
			atomicUpdate.MatchString(outer) || outer == "time.Duration" ||
			r.packageOf(call.Fun) == "sync/atomic" || strings.HasSuffix(r.text(call), ".Load()")
	default:
		return true
	}
}

func needsConstants(node ast.Node) bool {
	declaration, isDeclaration := node.(*ast.GenDecl)
	_, isArray := node.(*ast.ArrayType)
	return isArray || isDeclaration && declaration.Tok == token.CONST
}

// isSimple reports whether code can be repeated, because it is one line without calls or receives.
func (r *rewriter) isSimple(node ast.Node) bool { return !strings.ContainsAny(r.text(node), "(<{\n") }

// point returns a string literal that names a scheduling point in reports.
func (r *rewriter) point(relation string, node ast.Node) string {
	code, _, _ := strings.Cut(r.text(node), "\n")
	code = strings.TrimRight(code, " {\r")
	if short := fmt.Sprintf("%.60s", code); short != code {
		code = short + "…"
	}
	return strconv.Quote(fmt.Sprintf("%s:%d: %s `%s`", r.name, r.lineOf(node.Pos()), relation, code))
}

func (r *rewriter) yield(relation string, node ast.Node) string {
	return "_backlings.YieldAt(" + r.point(relation, node) + ")"
}

func (r *rewriter) yieldAfter(value ast.Expr) {
	r.insert(value.Pos(), "_backlings.YieldAfter("+r.point("after", value)+", ")
	r.insert(value.End(), ")")
}
