package fakesql

import (
	"database/sql/driver"
	"slices"
	"strconv"
	"strings"
)

type expression func(row []any) any

// comparisons lists the results of compare that satisfy each operator.
var comparisons = map[string][]int{
	"=": {0}, "==": {0}, "<": {-1}, ">": {1}, "<=": {-1, 0}, ">=": {0, 1}, "<>": {-1, 1}, "!=": {-1, 1},
}

func constant(value any) expression { return func([]any) any { return value } }

// binary applies f, unless an operand is NULL.
func binary(left, right expression, f func(a, b any) any) expression {
	return func(row []any) any {
		if a, b := left(row), right(row); a != nil && b != nil {
			return f(a, b)
		}
		return nil
	}
}

func unary(e expression, f func(a any) any) expression {
	return binary(e, constant(yes), func(a, _ any) any { return f(a) })
}

func not(e expression) expression { return unary(e, func(a any) any { return boolean(!isTrue(a)) }) }

func or(operands ...expression) expression {
	return func(row []any) any {
		var result any = no
		for _, operand := range operands {
			if value := operand(row); isTrue(value) {
				return yes
			} else if value == nil {
				result = nil
			}
		}
		return result
	}
}

func compared(left expression, operator string, right expression) expression {
	results := comparisons[operator]
	return binary(left, right, func(a, b any) any { return boolean(slices.Contains(results, compare(a, b))) })
}

func (p *parser) expression() expression {
	e := p.predicate()
	for p.accept("and") {
		e = not(or(not(e), not(p.predicate())))
	}
	if p.accept("or") {
		return or(e, p.expression())
	}
	return e
}

func (p *parser) predicate() expression {
	if p.accept("not") {
		return not(p.predicate())
	}
	e := p.term()
	switch {
	case comparisons[p.peek()] != nil:
		return compared(e, p.next(), p.term())
	case p.accept("is", "null"):
		return func(row []any) any { return boolean(e(row) == nil) }
	case p.accept("is", "not", "null"):
		return func(row []any) any { return boolean(e(row) != nil) }
	case p.accept("in", "("):
		var matches []expression
		for _, choice := range p.list() {
			matches = append(matches, compared(e, "=", choice))
		}
		return or(matches...)
	case p.accept("like"):
		pattern, escape := p.term(), ""
		if p.accept("escape") {
			if escape = text(p.term()(nil)); len([]rune(escape)) != 1 {
				fail("ESCAPE needs a single character, but got %s", escape)
			}
		}
		return binary(e, pattern, func(a, b any) any { return boolean(like(text(a), text(b), escape)) })
	}
	return e
}

// list reads expressions or a subquery, and the closing parenthesis.
func (p *parser) list() (items []expression) {
	if p.accept("select") {
		result := p.query()
		if len(result.Columns) != 1 {
			fail("a subquery must return one column")
		}
		for _, row := range result.Rows {
			items = append(items, constant(row[0]))
		}
	} else {
		for more := p.peek() != ")"; more; more = p.accept(",") {
			items = append(items, p.expression())
		}
	}
	p.expect(")")
	return items
}

func (p *parser) term() expression {
	e := p.operand()
	for p.accept("||") {
		e = binary(e, p.operand(), func(a, b any) any { return text(a) + text(b) })
	}
	if p.accept("*") {
		return binary(e, p.term(), func(a, b any) any { return integer(a) * integer(b) })
	}
	return e
}

func (p *parser) operand() expression {
	token := p.peek()
	switch number, err := strconv.ParseInt(token, 10, 64); {
	case err == nil:
		p.next()
		return constant(number)
	case len(token) > 1 && token[0] == '\'':
		return constant(strings.ReplaceAll(p.next()[1:len(token)-1], "''", "'"))
	case strings.IndexAny(token, "?$:@") == 0:
		return constant(p.argument(p.next()))
	case p.accept("true"):
		return constant(yes)
	case p.accept("false"):
		return constant(no)
	case p.accept("null"):
		return constant(nil)
	case p.accept("("):
		if strings.EqualFold(p.peek(), "select") {
			return append(p.list(), constant(nil))[0] // The first row, or NULL.
		}
		e := p.expression()
		p.expect(")")
		return e
	}
	name := p.name()
	switch {
	case p.accept("("):
		return call(name, p.list())
	case p.accept("."):
		return p.column(name, p.name())
	}
	return p.column("", name)
}

func (p *parser) argument(placeholder string) any {
	name := placeholder[1:]
	number, err := strconv.Atoi(name)
	if name == "" {
		number = p.placeholders + 1
	} else if err != nil {
		number = 1 + slices.IndexFunc(p.args, func(arg driver.NamedValue) bool { return arg.Name == name })
	}
	if number < 1 || number > len(p.args) {
		fail("a placeholder (%s) has no argument", placeholder)
	}
	p.placeholders = max(p.placeholders, number)
	return p.args[number-1].Value
}

func call(function string, args []expression) expression {
	if function == "lower" && len(args) == 1 {
		return unary(args[0], func(a any) any { return lower(text(a)) })
	}
	if function != "instr" || len(args) != 2 {
		fail("this fake's only functions are lower(x) and instr(x, y), but the query calls %s", function)
	}
	return binary(args[0], args[1], func(a, b any) any {
		if before, _, found := strings.Cut(text(a), text(b)); found {
			return int64(len([]rune(before)) + 1)
		}
		return no
	})
}
