package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"maps"
	"regexp"
	"slices"
)

// bubbleBound matches the library's names for what only works in the synctest bubble that created it.
var bubbleBound = regexp.MustCompile(
	`^(sync\.Pool|time\.(Now|After.*|(New)?Tick(er)?|(New)?Timer)|context\.(With.*|CancelFunc))$`)

// A global is a package-level declaration.
type global struct {
	node ast.Node
	in   *editor
	// uses has the names that it mentions. A method's name starts with a dot.
	uses                                        []string
	isBubbleBound, callsLibrary, hasGoStatement bool
}

// globals has a package's declarations by name.
type globals map[string][]*global

// addReset makes each schedule initialize the package again, if its variables can hold a channel, a
// timer or the like. Otherwise, they keep their values, so the tests still notice state that is shared
// by mistake.
func addReset(sources map[string][]byte) error {
	editors, all := map[string]*editor{}, globals{}
	var variables []*global
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		file, err := parse(name, sources[name])
		if err != nil {
			return err
		}
		editors[name] = &editor{file: file, source: sources[name]}
		variables = append(variables, all.add(editors[name])...)
	}
	reached := all.reach(slices.Concat(variables, all["init"])...)
	// A goroutine that the package starts for good would count as a leak in every schedule.
	if !slices.ContainsFunc(variables, all.isBubbleBound) ||
		slices.ContainsFunc(reached, func(g *global) bool { return g.hasGoStatement }) {
		return nil
	}
	// A constant may be an alias of another variable, which then has to keep its identity too.
	var kept []*global
	for _, g := range variables {
		if all.isConstant(g) {
			kept = append(kept, all.reach(g)...)
		}
	}
	calls := ""
	for i, g := range reached {
		if slices.Contains(variables, g) && !slices.Contains(kept, g) || slices.Contains(all["init"], g) {
			g.in.addLine(fmt.Sprintf("func _reset%d() { %s }", i, g.initializer()))
			calls += fmt.Sprintf("_reset%d(); ", i)
		}
	}
	variables[0].in.addLine("func init() { _backlings.ResetGlobals = func() { " + calls + "} }")
	for name, e := range editors {
		sources[name] = e.apply()
	}
	return nil
}

// add records a file's declarations, and returns its variables.
func (all globals) add(in *editor) (variables []*global) {
	for _, declaration := range in.file.Decls {
		switch d := declaration.(type) {
		case *ast.FuncDecl:
			name := d.Name.Name
			if d.Recv != nil {
				name = "." + name
			}
			all[name] = append(all[name], newGlobal(d, in))
		case *ast.GenDecl:
			for _, spec := range d.Specs {
				g := newGlobal(spec, in)
				switch spec := spec.(type) {
				case *ast.TypeSpec:
					all[spec.Name.Name] = []*global{g}
				case *ast.ValueSpec:
					for _, name := range spec.Names {
						if d.Tok == token.VAR && name.Name != "_" {
							all[name.Name], variables = []*global{g}, append(variables, g)
						}
					}
				}
			}
		}
	}
	return variables
}

func newGlobal(declaration ast.Node, in *editor) *global {
	g := &global{node: declaration, in: in}
	// The names of fields and methods may be the same as a global's.
	notUses := map[ast.Node]bool{}
	for node := range ast.Preorder(declaration) {
		switch node := node.(type) {
		case *ast.FuncDecl:
			notUses[node.Name] = true
		case *ast.KeyValueExpr:
			notUses[node.Key] = true
		case *ast.Field:
			for _, name := range node.Names {
				notUses[name] = true
			}
		case *ast.SelectorExpr:
			notUses[node.Sel] = true
			g.hasGoStatement = g.hasGoStatement || node.Sel.Name == "Go"
			if library := in.packageOf(node); library == "" {
				g.uses = append(g.uses, "."+node.Sel.Name)
			} else if bubbleBound.MatchString(library + "." + node.Sel.Name) {
				g.isBubbleBound = true
			}
		case *ast.CallExpr:
			library := in.packageOf(node.Fun)
			g.callsLibrary = g.callsLibrary || !slices.Contains([]string{"", "sync", scenarioPackage}, library)
		case *ast.ChanType:
			g.isBubbleBound = true
		case *ast.GoStmt:
			g.hasGoStatement = true
		case *ast.Ident:
			if !notUses[node] {
				g.uses = append(g.uses, node.Name)
			}
		}
	}
	return g
}

// reach returns the roots and everything that they use, with each declaration after those it uses.
func (all globals) reach(roots ...*global) (ordered []*global) {
	seen := map[*global]bool{}
	var visit func([]*global)
	visit = func(list []*global) {
		for _, g := range list {
			if !seen[g] {
				seen[g] = true
				for _, name := range g.uses {
					visit(all[name])
				}
				ordered = append(ordered, g)
			}
		}
	}
	visit(roots)
	return ordered
}

func (all globals) isBubbleBound(variable *global) bool {
	return slices.ContainsFunc(all.reach(variable), func(g *global) bool { return g.isBubbleBound })
}

// isConstant recognizes variables such as sentinel errors, which must keep their identity.
func (all globals) isConstant(variable *global) bool {
	isExported := variable.node.(*ast.ValueSpec).Names[0].IsExported()
	return (isExported || variable.callsLibrary) && !all.isBubbleBound(variable)
}

// initializer returns the statements that repeat an init function or a variable's initialization.
func (g *global) initializer() (code string) {
	copyOf := func(first, last ast.Node) string {
		return fmt.Sprintf("/*line :%d:1*/%s", g.in.lineOf(first.Pos()), g.in.between(first.Pos(), last.End()))
	}
	if function, ok := g.node.(*ast.FuncDecl); ok {
		return copyOf(function.Body, function.Body)
	}
	spec := g.node.(*ast.ValueSpec)
	if names, values := spec.Names, spec.Values; len(values) > 0 {
		return copyOf(names[0], names[len(names)-1]) + " = " + copyOf(values[0], values[len(values)-1])
	}
	for _, name := range spec.Names {
		code += "_backlings.SetZero(&" + name.Name + "); "
	}
	return code
}
