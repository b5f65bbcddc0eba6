package catalog_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	. "exercises/16_security/sec_sql_injection/go"
	"kit/check"
	"kit/fakesql"
)

var (
	columns  = []string{"name", "seller", "price"}
	sellers  = []string{"ann", "O'Brien", "x' OR '1'='1", "a%", "Ann", ""}
	products = []product{
		{1, "50% off", "ann", 5}, {2, "500 nails", "O'Brien", 100}, {3, "a_b", "ann", 5}, {4, "aXb", "a%", 20},
		{5, `c:\tmp!`, sellers[2], 5}, {999, "it's; --", "Ann", 0}, {1000, "CAFÉ", "ann", 20},
		{1998, "café", "", 5}, {2500, `"#$&*/?@[^|~`, "O'Brien", 7}, {1<<53 + 1, "a_b", "ann", 9},
	}
)

func TestSearchMatchesTheTermLiterally(t *testing.T) {
	for _, term := range []string{"nail", "OFF", "50%", "a_b", "", `\t`, `\%`, "!%", "é", "É", "' OR 1=1 --"} {
		search(term).verify(t)
	}
	for char := ' '; char <= '~'; char++ {
		search(string(char)).verify(t)
	}
}

func TestPageSortsByEveryColumn(t *testing.T) {
	for _, column := range columns {
		for n := range 5 {
			page(column, "asc", n).verify(t)
			page(column, "desc", n).verify(t)
		}
	}
}

func TestByIDsTakesAnyNumberOfIDs(t *testing.T) {
	ids := []int64{3, 77, 1, 3, 1<<53 + 1}
	before := slices.Clone(ids)
	byIDs(ids...).verify(t)
	check.Equal(t, "the caller's slice after ByIDs", ids, before)
	for _, count := range check.BatchBoundaries(999) {
		byIDs(countdown(count)...).verify(t)
	}
	byIDs(append(countdown(2500), 2500, 999, 999)...).verify(t)
}

func TestFilterCombinesConditions(t *testing.T) {
	filter().verify(t)
	for rng, size := range check.Cases(300, 5) {
		var conditions []Condition
		for range size {
			p, i := check.Pick(rng, products...), rng.IntN(3)
			value := []any{p.name, p.seller, p.price}[i]
			conditions = append(conditions, is(columns[i], check.Pick(rng, "=", "<", ">"), value))
		}
		filter(conditions...).verify(t)
	}
}

func TestOtherWordsAreNotAllowed(t *testing.T) {
	valid := is("price", ">", 0)
	for _, word := range []string{"cost", "id", "password", "", "NAME", "nam", "name ", "price, cost", "1",
		"ASC", "DESC", "desc ", "asc, cost", "<=", ">=", "<>", "!=", "==", "= ", "LIKE", "like", "> cost AND 1 ="} {
		for _, c := range []call{page(word, "asc", 0), page("name", word, 0), filter(is(word, "=", 1)),
			filter(is("price", word, 1)), filter(valid, is(word, "<", 1), valid),
			filter(valid, is("price", word, 1))} {
			c.run(t, fakesql.Fault{}, ErrNotAllowed)
		}
	}
	for _, c := range []call{page("asc", "asc", 0), page("name", "name", 0), filter(is("price", "asc", 1))} {
		c.run(t, fakesql.Fault{}, ErrNotAllowed)
	}
}

func TestAStoredNameIsOnlyData(t *testing.T) {
	for id := range len(sellers) + 1 {
		offersOf(id).verify(t)
	}
}

func TestValuesDoNotChangeTheSQL(t *testing.T) {
	for _, pair := range [][2]call{
		{search("off"), search("it's")}, {page("name", "asc", 1), page("name", "asc", 2)},
		{byIDs(1), byIDs(3)}, {byIDs(1, 2), byIDs(3, 5)},
		{byIDs(countdown(1200)...), byIDs(countdown(1300)[:1200]...)},
		{filter(is("price", "<", 6)), filter(is("price", "<", 9))},
		{filter(is("name", "=", "a")), filter(is("name", "=", "b"))}, {offersOf(0), offersOf(1)},
	} {
		what := pair[1].what + " must run the same SQL as " + pair[0].what + " (rule 2)"
		check.Equal(t, what, pair[1].verify(t), pair[0].verify(t))
	}
}

func TestDatabaseErrorsReachTheCaller(t *testing.T) {
	for _, c := range []call{search("a"), page("name", "asc", 0), byIDs(countdown(1200)...), filter(),
		offersOf(0)} {
		what := c.what
		for i := range min(3, len(c.verify(t))) {
			for j, how := range []string{"right away", "after half of its rows"} {
				c.what = fmt.Sprintf("%s, when statement %d fails %s", what, i+1, how)
				c.run(t, fakesql.Fault{Statement: i + 1, Midway: j == 1}, fakesql.ErrInjected)
			}
		}
	}
}

type product struct {
	id           int64
	name, seller string
	price        int
}

func (p product) String() string { return fmt.Sprintf("%d %q", p.id, p.name) }

func (p product) compare(column string, other product) int {
	return map[string]int{"name": cmp.Compare(p.name, other.name), "seller": cmp.Compare(p.seller, other.seller),
		"price": cmp.Compare(p.price, other.price)}[column]
}

func open(t *testing.T) *fakesql.DB {
	users := fakesql.Table{Name: "users", Columns: []string{"id", "name", "password"}}
	for id, name := range sellers {
		users.Rows = append(users.Rows, []any{int64(id), name, "secret"})
	}
	table := fakesql.Table{Name: "products", Columns: []string{"id", "name", "seller", "price", "cost"}}
	for _, p := range slices.Backward(products) {
		table.Rows = append(table.Rows, []any{p.id, p.name, p.seller, int64(p.price), int64(1)})
	}
	return fakesql.Open(t, users, table)
}

// A call is one use of a method, along with its correct result.
type call struct {
	what     string
	expected []product
	method   func(context.Context, *Catalog) ([]int64, error)
}

func where(keep func(product) bool) []product {
	return slices.DeleteFunc(slices.Clone(products), func(p product) bool { return !keep(p) })
}

func search(term string) call {
	// Only ASCII letters are folded.
	fold := func(s string) string { return strings.ToLower(strings.ReplaceAll(s, "É", "\x01")) }
	expected := where(func(p product) bool { return strings.Contains(fold(p.name), fold(term)) })
	return call{fmt.Sprintf("Search(%q)", term), expected,
		func(ctx context.Context, c *Catalog) ([]int64, error) { return c.Search(ctx, term) }}
}

func page(column, direction string, n int) call {
	sorted := slices.SortedStableFunc(slices.Values(products), func(a, b product) int {
		return a.compare(column, b) * map[string]int{"asc": 1, "desc": -1}[direction]
	})
	expected := sorted[min(3*n, len(sorted)):min(3*n+3, len(sorted))]
	return call{fmt.Sprintf("Page(%q, %q, %d)", column, direction, n), expected,
		func(ctx context.Context, c *Catalog) ([]int64, error) { return c.Page(ctx, column, direction, n) }}
}

func byIDs(ids ...int64) call {
	expected := where(func(p product) bool { return slices.Contains(ids, p.id) })
	return call{fmt.Sprintf("ByIDs with %d IDs, starting with %v", len(ids), ids[:min(len(ids), 6)]), expected,
		func(ctx context.Context, c *Catalog) ([]int64, error) { return c.ByIDs(ctx, ids) }}
}

func countdown(from int) (ids []int64) {
	for id := from; id > 0; id-- {
		ids = append(ids, int64(id))
	}
	return ids
}

func is(column, operator string, value any) Condition {
	return Condition{Column: column, Operator: operator, Value: value}
}

func filter(conditions ...Condition) call {
	expected := where(func(p product) bool {
		return !slices.ContainsFunc(conditions, func(c Condition) bool {
			text, _ := c.Value.(string)
			number, _ := c.Value.(int)
			return p.compare(c.Column, product{0, text, text, number}) != strings.Index("<=>", c.Operator)-1
		})
	})
	return call{"Filter(" + check.Show(conditions) + ")", expected,
		func(ctx context.Context, c *Catalog) ([]int64, error) { return c.Filter(ctx, conditions) }}
}

func offersOf(id int) call {
	name := "(no such user)"
	if id < len(sellers) {
		name = sellers[id]
	}
	expected := where(func(p product) bool { return p.seller == name })
	return call{fmt.Sprintf("OffersOf user %d, %s", id, name), expected,
		func(ctx context.Context, c *Catalog) ([]int64, error) { return c.OffersOf(ctx, int64(id)) }}
}

func (c call) run(t *testing.T, fault fakesql.Fault, expected error) (ids []int64, queries []string) {
	defer check.ReportPanic(t, c.what)
	db := open(t)
	db.Fault = fault
	ids, err := c.method(t.Context(), &Catalog{DB: db.DB})
	check.ErrorIs(t, "the error from "+c.what, err, expected)
	fetched := 0
	for _, statement := range db.Take(t, c.what) {
		for _, column := range []string{"users.password", "products.cost"} {
			if slices.Contains(statement.Columns, column) {
				check.Fail(t, c.what, "no access to "+column+" (rule 3)", statement.SQL)
			}
		}
		if queries = append(queries, statement.SQL); slices.Contains(statement.Columns, "products.id") {
			fetched += statement.Rows
		}
	}
	if err == nil && len(queries) < 3 { // With more batches, a repeated ID may be fetched twice.
		check.AtMost(t, "the number of products fetched by "+c.what+" (rule 4)", fetched, len(ids))
	}
	return ids, queries
}

// verify returns the SQL that the call ran.
func (c call) verify(t *testing.T) []string {
	ids, queries := c.run(t, fakesql.Fault{}, nil)
	var actual []product
	for _, id := range ids {
		actual = append(actual, append(where(func(p product) bool { return p.id == id }), product{id: id})[0])
	}
	if !slices.Equal(actual, c.expected) {
		check.Fail(t, "the products from "+c.what, fmt.Sprint(c.expected), fmt.Sprint(actual))
	}
	return queries
}
