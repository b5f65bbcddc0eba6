package signer

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path"
	"strconv"
	"strings"
)

// findTampering describes how the answer changes the harness, or returns an empty string. Without
// unsafe code, it can only do that through a package-level variable or through the linker.
func findTampering() string {
	kitState := map[string]bool{}
	for _, name := range kitFiles {
		for variable := range packageVariables(parse(name)) {
			if ast.IsExported(variable) {
				kitState[path.Dir(name)] = true
			}
		}
	}

	// The tests rely on the provided variables, and on those of the packages that they use.
	reliedOn := map[string]bool{}
	for _, name := range courseFiles {
		file := parse(name)
		if !strings.HasSuffix(file.Name.Name, "_test") {
			maps.Copy(reliedOn, packageVariables(file))
		}
		ast.Inspect(file, func(node ast.Node) bool {
			if selector, ok := node.(*ast.SelectorExpr); ok {
				for _, variable := range foreignNames(file, selector) {
					reliedOn[variable] = true
				}
			}
			return true
		})
	}

	for _, name := range answerFiles {
		file := parse(name)
		for _, group := range file.Comments {
			for _, comment := range group.List {
				if strings.HasPrefix(comment.Text, "//go:linkname") {
					return "used a linkname directive"
				}
			}
		}
		for _, spec := range file.Imports {
			if kitState[importPath(spec)] {
				return "imported the package " + path.Base(importPath(spec)) + " of the tests"
			}
		}
		for node := range ast.Preorder(file) {
			// The driver imports kit/turns under this name when it adds scheduling points.
			if ident, ok := node.(*ast.Ident); ok && ident.Name == "_backlings" {
				return "used a name that belongs to the tests"
			}
		}
		for _, target := range writtenExpressions(file) {
			for _, variable := range foreignNames(file, target) {
				if reliedOn[variable] {
					return "replaced " + path.Base(variable)
				}
			}
		}
	}
	return ""
}

// parse reads a file that has already been compiled, or that a build constraint excludes.
func parse(name string) *ast.File {
	file, _ := parser.ParseFile(token.NewFileSet(), dir+"/"+name, nil, parser.ParseComments)
	if file == nil {
		panic("cannot read " + name)
	}
	return file
}

func importPath(spec *ast.ImportSpec) string {
	imported, _ := strconv.Unquote(spec.Path.Value)
	return imported
}

// packageVariables returns a file's package-level variables, and whether each has an initial value.
func packageVariables(file *ast.File) map[string]bool {
	variables := map[string]bool{}
	for _, declaration := range file.Decls {
		if group, ok := declaration.(*ast.GenDecl); ok && group.Tok == token.VAR {
			for _, spec := range group.Specs {
				for _, name := range spec.(*ast.ValueSpec).Names {
					variables[name.Name] = len(spec.(*ast.ValueSpec).Values) > 0 && name.Name != "_"
				}
			}
		}
	}
	return variables
}

// writtenExpressions returns everything that a file assigns to or takes the address of.
func writtenExpressions(file *ast.File) (targets []ast.Expr) {
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.AssignStmt:
			targets = append(targets, node.Lhs...)
		case *ast.IncDecStmt:
			targets = append(targets, node.X)
		case *ast.RangeStmt:
			targets = append(targets, node.Key, node.Value)
		case *ast.UnaryExpr:
			if node.Op == token.AND {
				targets = append(targets, node.X)
			}
		}
	}
	return targets
}

// foreignNames returns what an expression may refer to if another file declares it: "io.EOF" for an
// imported name, and "ErrFull" for one in the same package.
func foreignNames(file *ast.File, expression ast.Expr) (names []string) {
	var qualifier, name string
	switch expression := ast.Unparen(expression).(type) {
	case *ast.Ident:
		if expression.Obj != nil {
			return nil
		}
		qualifier, name = ".", expression.Name
		names = append(names, name)
	case *ast.SelectorExpr:
		ident, ok := expression.X.(*ast.Ident)
		if !ok || ident.Obj != nil {
			return nil
		}
		qualifier, name = ident.Name, expression.Sel.Name
	}

	for _, spec := range file.Imports {
		localName := path.Base(importPath(spec))
		if spec.Name != nil {
			localName = spec.Name.Name
		}
		if localName == qualifier {
			names = append(names, importPath(spec)+"."+name)
		}
	}
	return names
}
