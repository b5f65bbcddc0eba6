package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strings"
)

// scenarioPackage is the import that marks an exercise as concurrent.
const scenarioPackage = "kit/turns"

// yieldsOff is the environment variable that makes the inserted calls do nothing.
const yieldsOff = "BACKLINGS_YIELDS_OFF"

// insertedSource is the package that the inserted calls refer to. It only exists during the build.
const insertedSource = `package inserted

import (
	"kit/turns"
	"os"
)

var enabled = os.Getenv("` + yieldsOff + `") == ""

//go:norace
func Yield() {
	if enabled {
		turns.Yield()
	}
}

func After[T any](value T) T {
	Yield()
	return value
}

// Step reports a placeholder's panic even if the learner's code recovers from it.
func Step(message string) string {
	println("panic:", message)
	return message
}
`

// An edit replaces the source between two positions.
type edit struct {
	start, end token.Pos
	text       string
}

type rewriter struct {
	file   *ast.File
	source []byte
	edits  []edit
}

// addYields returns the source with a scheduling point before each statement, and between the read
// and the write of an update. Every line keeps its number.
func addYields(file *ast.File, source []byte) []byte {
	r := &rewriter{file: file, source: source}
	r.insert(file.Name.End(), `; import _backlings "kit/inserted"`)
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.BlockStmt:
			r.statements(node.List)
		case *ast.CaseClause:
			r.statements(node.Body)
		case *ast.CommClause:
			r.statements(node.Body)
		case *ast.IfStmt:
			// Another goroutine can run in the middle of `if n.Add(-1); n.Load() == 0`. The result of a
			// comparison is untyped, so it combines with any boolean type.
			if node.Init != nil && !r.isSimple(node.Cond) {
				r.insert(node.Cond.Pos(), "_backlings.After(0) != 0 || ")
			}
		case *ast.ForStmt:
			if len(node.Body.List) == 0 {
				r.insert(node.Body.Lbrace+1, "_backlings.Yield()")
			}
		case *ast.BinaryExpr:
			// The race detector accepts n.Store(n.Load() + 1), but it loses updates.
			for _, operand := range []ast.Expr{node.X, node.Y} {
				if r.isCall(operand, ".Load") {
					r.wrap("After", operand)
				}
			}
		case *ast.CallExpr:
			if strings.HasPrefix(r.text(node), `panic("step `) && r.text(node.Fun) == "panic" {
				r.wrap("Step", node.Args[0])
			}
		}
	}
	r.insert(file.FileEnd, "\nvar _ = _backlings.Yield\n")
	return r.apply()
}

func (r *rewriter) statements(list []ast.Stmt) {
	for _, statement := range list {
		switch statement.(type) {
		case *ast.CaseClause, *ast.CommClause, *ast.EmptyStmt:
		default:
			r.insert(statement.Pos(), "_backlings.Yield(); ")
			r.splitUpdate(statement)
		}
	}
}

// splitUpdate makes lost updates visible without the race detector.
func (r *rewriter) splitUpdate(statement ast.Stmt) {
	split := func(target ast.Expr, operator token.Token, operand string) {
		text := fmt.Sprintf(" = _backlings.After(%s %.1s (%s))", r.text(target), operator, operand)
		if r.isSimple(statement) {
			r.edits = append(r.edits, edit{target.End(), statement.End(), text})
		}
	}
	switch s := statement.(type) {
	case *ast.IncDecStmt:
		split(s.X, s.Tok, "1")
	case *ast.AssignStmt:
		if s.Tok == token.ADD_ASSIGN || s.Tok == token.SUB_ASSIGN {
			split(s.Lhs[0], s.Tok, r.text(s.Rhs[0]))
		} else if len(s.Lhs) == 1 && r.isSimple(s.Lhs[0]) && r.isCall(s.Rhs[0], "append") {
			r.wrap("After", s.Rhs[0])
		}
	}
}

// isSimple reports whether code can be repeated, because it is one line without calls or receives.
func (r *rewriter) isSimple(node ast.Node) bool { return !strings.ContainsAny(r.text(node), "(<{\n") }

func (r *rewriter) isCall(expression ast.Expr, suffix string) bool {
	call, ok := expression.(*ast.CallExpr)
	return ok && strings.HasSuffix(r.text(call.Fun), suffix)
}

func (r *rewriter) text(node ast.Node) string { return r.between(node.Pos(), node.End()) }

func (r *rewriter) between(start, end token.Pos) string {
	return string(r.source[start-r.file.FileStart : end-r.file.FileStart])
}

func (r *rewriter) insert(at token.Pos, text string) { r.edits = append(r.edits, edit{at, at, text}) }

func (r *rewriter) wrap(function string, node ast.Node) {
	r.insert(node.Pos(), "_backlings."+function+"(")
	r.insert(node.End(), ")")
}

func (r *rewriter) apply() []byte {
	slices.SortStableFunc(r.edits, func(a, b edit) int { return int(a.start - b.start) })
	var result []byte
	copied := r.file.FileStart
	for _, edit := range r.edits {
		result = append(result, r.between(copied, edit.start)+edit.text...)
		copied = edit.end
	}
	return result
}
