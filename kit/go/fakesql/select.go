package fakesql

import (
	"fmt"
	"slices"
	"strconv"
)

// A source is a table in a FROM clause.
type source struct {
	Table
	alias string
	on    expression
	left  bool
}

// A reference gets its index in the joined row once the whole SELECT has been read.
type reference struct {
	alias, column string
	index         int
}

// query reads and runs the rest of a SELECT.
func (p *parser) query() Table {
	outer := p.references
	p.references = nil
	defer func() { p.references = outer }()

	distinct, star := p.accept("distinct"), p.accept("*")
	var outputs []expression
	for more := !star; more; more = p.accept(",") {
		if outputs = append(outputs, p.expression()); p.accept("as") {
			p.name()
		}
	}
	sources := p.from()
	if star {
		for _, s := range sources {
			for _, column := range s.Columns {
				outputs = append(outputs, p.column(s.alias, column))
			}
		}
	}
	where := constant(yes)
	if p.accept("where") {
		where = p.expression()
	}
	order := p.orderBy(outputs)
	p.resolve(sources)

	rows := [][]any{nil}
	for _, s := range sources {
		rows = join(rows, s)
	}
	rows = slices.DeleteFunc(rows, func(row []any) bool { return !isTrue(where(row)) })
	slices.SortStableFunc(rows, order)
	return Table{Columns: make([]string, len(outputs)), Rows: p.limit(project(rows, outputs, distinct))}
}

func (p *parser) from() []source {
	p.expect("from")
	sources := []source{p.source()}
	for {
		left := p.accept("left", "join") || p.accept("left", "outer", "join")
		if !left && !p.accept("join") && !p.accept("inner", "join") {
			return sources
		}
		s := p.source()
		p.expect("on")
		s.on, s.left = p.expression(), left
		sources = append(sources, s)
	}
}

func (p *parser) source() source {
	name := p.name()
	i := slices.IndexFunc(p.db.tables, func(table Table) bool { return table.Name == name })
	if i < 0 {
		fail("no such table: %s", name)
	}
	if p.accept("as") || p.atName() {
		name = p.name()
	}
	return source{Table: p.db.tables[i], alias: name, on: constant(yes)}
}

func (p *parser) orderBy(outputs []expression) func(a, b []any) int {
	var keys []expression
	var signs []int
	for more := p.accept("order", "by"); more; more = p.accept(",") {
		position, _ := strconv.Atoi(p.peek())
		key, sign := p.expression(), 1
		if position >= 1 && position <= len(outputs) {
			key = outputs[position-1]
		}
		if !p.accept("asc") && p.accept("desc") {
			sign = -1
		}
		keys, signs = append(keys, key), append(signs, sign)
	}
	return func(a, b []any) int {
		for i, key := range keys {
			if order := compare(key(a), key(b)); order != 0 {
				return signs[i] * order
			}
		}
		return 0
	}
}

func (p *parser) limit(rows [][]any) [][]any {
	if !p.accept("limit") {
		return rows
	}
	count := integer(p.expression()(nil))
	if p.accept("offset") {
		rows = rows[min(max(0, integer(p.expression()(nil))), int64(len(rows))):]
	}
	if count < 0 {
		return rows
	}
	return rows[:min(count, int64(len(rows)))]
}

func (p *parser) column(alias, name string) expression {
	r := &reference{alias: alias, column: name}
	p.references = append(p.references, r)
	return func(row []any) any {
		if r.index >= len(row) {
			fail("the column %s isn't available in this clause", name)
		}
		return row[r.index]
	}
}

func (p *parser) resolve(sources []source) {
	for _, r := range p.references {
		offset, found := 0, false
		for _, s := range sources {
			if i := slices.Index(s.Columns, r.column); i >= 0 && (r.alias == "" || r.alias == s.alias) {
				if found {
					fail("ambiguous column name: %s", r.column)
				}
				r.index, found = offset+i, true
				p.mentioned = append(p.mentioned, s.Name+"."+r.column)
			}
			offset += len(s.Columns)
		}
		if !found {
			fail("no such column in this SELECT's own tables: %s", r.column)
		}
	}
}

func join(rows [][]any, s source) (joined [][]any) {
	for _, row := range rows {
		before, candidate := len(joined), slices.Concat(row, make([]any, len(s.Columns)))
		for _, other := range s.Rows {
			if copy(candidate[len(row):], other); isTrue(s.on(candidate)) {
				joined = append(joined, slices.Clone(candidate))
			}
		}
		if s.left && len(joined) == before {
			clear(candidate[len(row):])
			joined = append(joined, candidate)
		}
	}
	return joined
}

func project(rows [][]any, outputs []expression, distinct bool) (result [][]any) {
	seen := map[string]bool{}
	for _, row := range rows {
		var values []any
		for _, output := range outputs {
			values = append(values, output(row))
		}
		if distinct {
			key := fmt.Sprintf("%#v", values)
			if seen[key] {
				continue
			}
			seen[key] = true
		}
		result = append(result, values)
	}
	return result
}
