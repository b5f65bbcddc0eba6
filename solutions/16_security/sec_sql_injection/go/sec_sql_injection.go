package catalog

import (
	"context"
	"database/sql"
	"errors"
	"slices"
	"strings"
)

const (
	PageSize      = 3
	MaxParameters = 999
)

// ErrNotAllowed means that the caller asked for a column, direction or operator that isn't permitted.
var ErrNotAllowed = errors.New("not allowed")

// Placeholders only work for values. Anything else that a caller puts into the SQL text has to be on
// one of these allowlists.
var (
	columns    = []string{"name", "seller", "price"}
	directions = []string{"asc", "desc"}
	operators  = []string{"=", "<", ">"}
)

// Binding prevents injection, but % and _ are still wildcards in a bound LIKE pattern.
var likeEscaper = strings.NewReplacer("!", "!!", "%", "!%", "_", "!_")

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
	pattern := "%" + likeEscaper.Replace(term) + "%"
	return c.query(ctx, "SELECT id FROM products WHERE name LIKE ? ESCAPE '!' ORDER BY id", pattern)
}

// Page returns PageSize products, ordered by a column. The first page is 0. In both directions, ties
// are broken by ascending ID.
func (c *Catalog) Page(ctx context.Context, column, direction string, page int) ([]int64, error) {
	// Was: SELECT id FROM products ORDER BY %s %s, id LIMIT 3 OFFSET %d
	if !slices.Contains(columns, column) || !slices.Contains(directions, direction) {
		return nil, ErrNotAllowed
	}

	query := "SELECT id FROM products ORDER BY " + column + " " + direction + ", id LIMIT ? OFFSET ?"
	return c.query(ctx, query, PageSize, page*PageSize)
}

// ByIDs returns those of the IDs that exist, and doesn't modify the slice. It may be empty, contain
// duplicates or be longer than MaxParameters.
func (c *Catalog) ByIDs(ctx context.Context, ids []int64) ([]int64, error) {
	// Was: SELECT id FROM products WHERE id IN (%s) ORDER BY id
	var args []any
	for _, id := range slices.Compact(slices.Sorted(slices.Values(ids))) {
		args = append(args, id)
	}

	// The IDs are sorted and distinct, so the batches' results can simply be concatenated.
	var found []int64
	for batch := range slices.Chunk(args, MaxParameters) {
		placeholders := "?" + strings.Repeat(", ?", len(batch)-1)
		query := "SELECT id FROM products WHERE id IN (" + placeholders + ") ORDER BY id"
		more, err := c.query(ctx, query, batch...)
		if err != nil {
			return nil, err
		}
		found = append(found, more...)
	}
	return found, nil
}

// Filter returns the products that meet all of up to ten conditions, or every product if there are none.
func (c *Catalog) Filter(ctx context.Context, conditions []Condition) ([]int64, error) {
	// Was: SELECT id FROM products WHERE %s %s '%v' AND ... ORDER BY id
	query := "SELECT id FROM products WHERE 1 = 1" // Always true, so every condition can start with AND.
	var args []any
	for _, condition := range conditions {
		if !slices.Contains(columns, condition.Column) || !slices.Contains(operators, condition.Operator) {
			return nil, ErrNotAllowed
		}

		query += " AND " + condition.Column + " " + condition.Operator + " ?"
		args = append(args, condition.Value)
	}
	return c.query(ctx, query+" ORDER BY id", args...)
}

// OffersOf returns the products whose seller is exactly this user's name. An unknown user has none.
func (c *Catalog) OffersOf(ctx context.Context, userID int64) ([]int64, error) {
	// Was: SELECT name FROM users WHERE id = %d
	// and: SELECT id FROM products WHERE seller = '%s' ORDER BY id
	//
	// A stored name is user input too (second-order injection). A subquery keeps it out of the SQL text.
	const query = "SELECT id FROM products WHERE seller = (SELECT name FROM users WHERE id = ?) ORDER BY id"
	return c.query(ctx, query, userID)
}

func (c *Catalog) query(ctx context.Context, query string, args ...any) ([]int64, error) {
	rows, err := c.DB.QueryContext(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()

	var ids []int64
	for rows.Next() {
		var id int64
		if err := rows.Scan(&id); err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}

	// Next also returns false after a failure, which only Err reveals.
	return ids, rows.Err()
}
