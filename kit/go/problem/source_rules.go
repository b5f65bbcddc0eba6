package problem

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"

	"kit/check"
)

// ForbidNames fails the test if the answer uses a library function that would do the exercise for it.
// A pattern is an import path and a name, which may end in a wildcard:
//
//	//go:embed [^._]*.go
//	var sources embed.FS
//
//	problem.ForbidNames(t, sources, "no library sort", "slices.Sort*", "container/heap.*")
func ForbidNames(t testing.TB, sources fs.FS, expected string, patterns ...string) {
	t.Helper()
	ForbidSyntax(t, sources, expected, func(file *ast.File, node ast.Node) bool {
		return slices.ContainsFunc(importedNames(file, node), func(name string) bool {
			return slices.ContainsFunc(patterns, func(pattern string) bool {
				matches, _ := path.Match(pattern, name)
				return matches
			})
		})
	})
}

// ForbidSyntax fails the test at the first node of the answer's code that is forbidden, and quotes its
// line. It visits a node before its children, and skips comments and test files.
func ForbidSyntax(t testing.TB, sources fs.FS, expected string, isForbidden func(*ast.File, ast.Node) bool) {
	t.Helper()
	names, err := fs.Glob(sources, "*.go")
	check.NoError(t, "listing your source files", err)

	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		source, err := fs.ReadFile(sources, name)
		check.NoError(t, "reading "+name, err)
		positions := token.NewFileSet()
		file, err := parser.ParseFile(positions, name, source, parser.SkipObjectResolution)
		check.NoError(t, "parsing "+name, err)

		nodes := slices.Collect(ast.Preorder(file))
		if i := slices.IndexFunc(nodes, func(node ast.Node) bool { return isForbidden(file, node) }); i >= 0 {
			number := positions.PositionFor(nodes[i].Pos(), false).Line
			line := strings.TrimSpace(strings.Split(string(source), "\n")[number-1])
			check.Fail(t, "your source code", expected, fmt.Sprintf("%s (line %d of %s)", line, number, name))
		}
	}
}

// importedNames returns what a node may refer to in the file's imports, as in "container/heap.Push".
func importedNames(file *ast.File, node ast.Node) []string {
	var qualifier, name string
	switch node := node.(type) {
	case *ast.SelectorExpr:
		left, ok := node.X.(*ast.Ident)
		if !ok {
			return nil
		}
		qualifier, name = left.Name, node.Sel.Name
	case *ast.Ident:
		if !node.IsExported() {
			return nil
		}
		qualifier, name = ".", node.Name
	default:
		return nil
	}

	var names []string
	for _, spec := range file.Imports {
		importPath, _ := strconv.Unquote(spec.Path.Value)
		localName := path.Base(importPath)
		if spec.Name != nil {
			localName = spec.Name.Name
		}
		if localName == qualifier {
			names = append(names, importPath+"."+name)
		}
	}
	return names
}
