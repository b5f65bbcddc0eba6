// # Prevent SQL injection in search, sort and filter queries
//
// A security review of your marketplace found five methods that build SQL with `fmt.Sprintf`. The
// old queries are shown in comments. Implement them safely, as their doc comments specify.
//
// ```text
// users    (id, name, password)
// products (id, name, seller, price, cost)     seller is the name of a user
// ```
//
// 1. Every method returns product IDs, without duplicates. Except in `Page`, they are in ascending
//    order.
// 2. No value may appear in the SQL text, not even a number, so bind it instead.
// 3. Never read the sensitive columns `password` and `cost`, which rules out `SELECT *`.
// 4. Let the database do the filtering and paging, so that you fetch only the products that you
//    return.
// 5. A caller may use the columns "name", "seller" and "price", the directions "asc" and "desc",
//    and the operators "=", "<" and ">".
// 6. Any other column, direction or operator gets `ErrNotAllowed`, including uppercase variants.
// 7. One statement can bind at most `MaxParameters` values.
// 8. Return every database error, even if some rows have already arrived.
// 9. Run every query with `ctx`, and close its rows.
//
// Example: a search for "50%" finds "50% off" but not "500 nails". Sorting by "cost" is not
// allowed, because the order alone would leak information about your costs.
//
// How it's tested: tricky strings are used as terms, columns, values and stored names. Two calls
// that differ only in their values must run the same SQL. Go doesn't come with a SQL driver, so the
// database is a fake that runs a subset of SQLite's `SELECT`, with `?` as the placeholder. It has
// joins, `IN` and `LIKE ... ESCAPE`, but no `CASE`, aggregates or type conversions. For the
// details, run `go doc kit/fakesql` in this directory.

package catalog

import (
	"context"
	"database/sql"
	"errors"
)

const (
	PageSize      = 3
	MaxParameters = 999
)

// ErrNotAllowed means that the caller asked for a column, direction or operator that isn't permitted.
var ErrNotAllowed = errors.New("not allowed")

// A Condition compares a column with a value of its type, which is a string or an int.
type Condition struct {
	Column, Operator string
	Value            any
}

// A Catalog finds products.
type Catalog struct{ DB *sql.DB }

// Search finds the products whose name contains the term. Like LIKE, it ignores the case of ASCII
// letters, but every other character in the term matches only itself.
func (c *Catalog) Search(ctx context.Context, term string) ([]int64, error) {
	// Was: SELECT id FROM products WHERE name LIKE '%%%s%%' ORDER BY id
	panic("step 1: bind a pattern that matches the term literally")
}

// Page returns PageSize products, ordered by a column. The first page is 0. In both directions, ties
// are broken by ascending ID.
func (c *Catalog) Page(ctx context.Context, column, direction string, page int) ([]int64, error) {
	// Was: SELECT id FROM products ORDER BY %s %s, id LIMIT 3 OFFSET %d
	panic("step 2: check the words against allowlists, and bind the numbers")
}

// ByIDs returns those of the IDs that exist, and doesn't modify the slice. It may be empty, contain
// duplicates or be longer than MaxParameters.
func (c *Catalog) ByIDs(ctx context.Context, ids []int64) ([]int64, error) {
	// Was: SELECT id FROM products WHERE id IN (%s) ORDER BY id
	panic("step 3: bind the IDs in batches")
}

// Filter returns the products that meet all of up to ten conditions, or every product if there are none.
func (c *Catalog) Filter(ctx context.Context, conditions []Condition) ([]int64, error) {
	// Was: SELECT id FROM products WHERE %s %s '%v' AND ... ORDER BY id
	panic("step 4: build the SQL and the arguments together")
}

// OffersOf returns the products whose seller is exactly this user's name. An unknown user has none.
func (c *Catalog) OffersOf(ctx context.Context, userID int64) ([]int64, error) {
	// Was: SELECT name FROM users WHERE id = %d
	// and: SELECT id FROM products WHERE seller = '%s' ORDER BY id
	panic("step 5: keep the stored name out of the SQL, too")
}
