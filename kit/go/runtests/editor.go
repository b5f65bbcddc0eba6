package main

import (
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strconv"
	"strings"
)

// An editor collects changes to a parsed file's text.
type editor struct {
	file   *ast.File
	source []byte
	edits  []edit
}

// An edit replaces the source between two positions.
type edit struct {
	start, end token.Pos
	text       string
}

func (e *editor) text(node ast.Node) string { return e.between(node.Pos(), node.End()) }

func (e *editor) between(start, end token.Pos) string {
	return string(e.source[start-e.file.FileStart : end-e.file.FileStart])
}

func (e *editor) lineOf(at token.Pos) int {
	return 1 + strings.Count(e.between(e.file.FileStart, at), "\n")
}

// packageOf returns the import path for a name such as atomic.LoadInt64, and "" for other expressions.
func (e *editor) packageOf(expression ast.Expr) string {
	if selector, ok := expression.(*ast.SelectorExpr); ok {
		for _, spec := range e.file.Imports {
			imported, _ := strconv.Unquote(spec.Path.Value)
			name := path.Base(strings.TrimSuffix(imported, "/v2"))
			if spec.Name != nil {
				name = spec.Name.Name
			}
			if name == e.text(selector.X) {
				return imported
			}
		}
	}
	return ""
}

func (e *editor) replace(start, end token.Pos, text string) {
	e.edits = append(e.edits, edit{start, end, text})
}

func (e *editor) insert(at token.Pos, text string) { e.replace(at, at, text) }

func (e *editor) addLine(text string) { e.insert(e.file.FileEnd, "\n"+text+"\n") }

func (e *editor) apply() []byte {
	slices.SortStableFunc(e.edits, func(a, b edit) int { return int(a.start - b.start) })
	var result []byte
	copied := e.file.FileStart
	for _, edit := range e.edits {
		result = append(result, e.between(copied, edit.start)+edit.text...)
		copied = edit.end
	}
	return append(result, e.between(copied, e.file.FileEnd)...)
}
