package tfgraph

import (
	"fmt"
	"strconv"
	"strings"
)

// A Block is one of these, or has another type, such as "output":
//
//	resource "disk" "a" { ... }  has the address disk.a
//	data "image" "b" { ... }     has the address data.image.b
//	locals { c = ... }           defines local.c, and may appear more than once
type Block struct {
	Type       string
	Labels     []string
	Attributes map[string]Expr
	Blocks     []Block
}

// An Expr is a value of one of the types below, never a pointer to one. It prints as HCL.
type Expr interface{ String() string }

type (
	// A Literal is a constant string.
	Literal string
	// A Ref is a sequence of names, such as disk.a.id or local.path.
	Ref []string
	// A Template is a string with interpolations, such as "/dev/${disk.a.id}".
	Template []Expr
	// A List is written [a, b].
	List []Expr
	// An Index is written Collection[Key].
	Index struct{ Collection, Key Expr }
	// A Conditional is written If ? Then : Else.
	Conditional struct{ If, Then, Else Expr }
	// A Call is written Function(Args).
	Call struct {
		Function string
		Args     []Expr
	}
	// A For is written [for Vars in Collection : Value if If]. If may be nil.
	For struct {
		Vars                  []string
		Collection, Value, If Expr
	}
)

func (e Literal) String() string     { return strconv.Quote(string(e)) }
func (e Ref) String() string         { return strings.Join(e, ".") }
func (e List) String() string        { return "[" + commaSeparated(e) + "]" }
func (e Index) String() string       { return fmt.Sprintf("%v[%v]", e.Collection, e.Key) }
func (e Conditional) String() string { return fmt.Sprintf("(%v ? %v : %v)", e.If, e.Then, e.Else) }
func (e Call) String() string        { return e.Function + "(" + commaSeparated(e.Args) + ")" }

func (e Template) String() string {
	text := ""
	for _, part := range e {
		if literal, ok := part.(Literal); ok {
			text += string(literal)
		} else {
			text += "${" + part.String() + "}"
		}
	}
	return `"` + text + `"`
}

func (e For) String() string {
	text := fmt.Sprintf("[for %s in %v : %v", strings.Join(e.Vars, ", "), e.Collection, e.Value)
	if e.If != nil {
		text += " if " + e.If.String()
	}
	return text + "]"
}

func commaSeparated(exprs []Expr) string {
	var parts []string
	for _, expr := range exprs {
		parts = append(parts, expr.String())
	}
	return strings.Join(parts, ", ")
}
