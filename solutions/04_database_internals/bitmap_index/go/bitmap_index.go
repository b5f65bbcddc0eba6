package bitmap

import (
	"database/sql"
	"fmt"
	"slices"
)

// An Index holds the bitmaps of a table's columns.
type Index struct {
	rows    int
	columns map[string]columnIndex
}

type columnIndex struct {
	byValue map[string]Bitmap
	null    Bitmap
	notNull Bitmap
}

// truth holds the rows for which a predicate is true, and those for which it is false. It is unknown for
// all other rows.
type truth struct {
	yes, no Bitmap
}

// Build indexes a table, given its columns by name. Each column has exactly rows values, and rows may be
// 0. A value whose Valid field is false is NULL, whatever its String field holds.
func Build(rows int, columns map[string][]sql.NullString) *Index {
	index := &Index{rows: rows, columns: map[string]columnIndex{}}
	for name, values := range columns {
		column := columnIndex{byValue: map[string]Bitmap{}, null: NewBitmap(rows), notNull: NewBitmap(rows)}
		for row, value := range values {
			if !value.Valid {
				column.null.Set(row)
				continue
			}

			if column.byValue[value.String] == nil {
				column.byValue[value.String] = NewBitmap(rows)
			}
			column.byValue[value.String].Set(row)
			column.notNull.Set(row)
		}
		index.columns[name] = column
	}
	return index
}

// Select returns the rows that match a predicate. Every column that the predicate names exists.
func (x *Index) Select(predicate Predicate) Bitmap {
	return x.evaluate(predicate).yes
}

// evaluate returns new bitmaps, so its caller may modify them.
func (x *Index) evaluate(predicate Predicate) truth {
	switch p := predicate.(type) {
	case In:
		column := x.columns[p.Column]
		yes := NewBitmap(x.rows)
		for _, value := range p.Values {
			yes.or(column.byValue[value])
		}

		// A NULL is neither in the list nor outside it, so only non-NULL rows can be false.
		return truth{yes: yes, no: slices.Clone(column.notNull).andNot(yes)}
	case IsNull:
		column := x.columns[p.Column]
		return truth{yes: slices.Clone(column.null), no: slices.Clone(column.notNull)}
	case Not:
		// Swap the bitmaps instead of flipping bits, which would also select the unknown rows.
		operand := x.evaluate(p.Operand)
		return truth{yes: operand.no, no: operand.yes}
	case And:
		// One false side is enough, so false AND unknown is false.
		left := x.evaluate(p.Left)
		right := x.evaluate(p.Right)
		return truth{yes: left.yes.and(right.yes), no: left.no.or(right.no)}
	case Or:
		// One true side is enough, so true OR unknown is true.
		left := x.evaluate(p.Left)
		right := x.evaluate(p.Right)
		return truth{yes: left.yes.or(right.yes), no: left.no.and(right.no)}
	default:
		panic(fmt.Sprintf("unknown predicate %T", predicate))
	}
}

// or adds the rows in other, which may be nil. These three methods modify b and return it.
func (b Bitmap) or(other Bitmap) Bitmap {
	for i, word := range other {
		b[i] |= word
	}
	return b
}

func (b Bitmap) and(other Bitmap) Bitmap {
	for i, word := range other {
		b[i] &= word
	}
	return b
}

func (b Bitmap) andNot(other Bitmap) Bitmap {
	for i, word := range other {
		b[i] &^= word
	}
	return b
}
