// Package fakesql is a small in-memory database behind database/sql, whose real drivers aren't part of
// the standard library. It parses and runs this subset of SQLite's SELECT:
//
//	SELECT [DISTINCT] * | expression, ...
//	FROM table [[AS] alias] [[INNER | LEFT] JOIN table [[AS] alias] ON expression] ...
//	[WHERE expression] [ORDER BY expression [ASC | DESC], ...] [LIMIT n [OFFSET n]]
//
// Expressions have columns, integers, 'strings', placeholders (?, ?1, $1 and :name), comparisons, AND,
// OR, NOT, ||, *, IS [NOT] NULL, LIKE with an optional ESCAPE, IN, lower, instr, and subqueries that
// don't refer to the outer query. As in SQLite, LIKE ignores ASCII case and has no default escape
// character.
//
// There are no writes, aggregates, indexes or type conversions. Without ORDER BY, the rows come in the
// order that the test supplied.
package fakesql

import (
	"database/sql"
	"errors"
	"sync"
	"testing"
)

// ErrInjected is the error that a Fault causes.
var ErrInjected = errors.New("the database connection was lost")

// A Table's values are strings and int64s.
type Table struct {
	Name    string
	Columns []string
	Rows    [][]any
}

// A Statement describes a query that the database received.
type Statement struct {
	SQL        string
	Args       []any
	Columns    []string // Every column that it mentions, as "table.column".
	Rows       int      // The size of its result.
	Cancelable bool     // Whether its context can be canceled.
}

// A Fault makes one statement fail. The zero value has no effect.
type Fault struct {
	Statement int  // The statement's number since the last call to Take, from 1.
	Midway    bool // Whether the query succeeds, and then fails after half of its rows.
}

// A DB records the statements that it runs.
type DB struct {
	*sql.DB
	MaxParameters int
	Fault         Fault

	tables     []Table
	mu         sync.Mutex
	statements []Statement
}

// Open returns a database that is closed when the test ends.
func Open(t testing.TB, tables ...Table) *DB {
	db := &DB{MaxParameters: 999, tables: tables}
	db.DB = sql.OpenDB(connection{db})
	t.Cleanup(func() { db.Close() })
	return db
}

// Take returns the statements since the last call. It fails the test if one of them ignored its
// caller's context, which must be cancelable, or if rows were left open.
func (db *DB) Take(t testing.TB, what string) []Statement {
	t.Helper()
	if db.Stats().InUse > 0 {
		t.Fatalf("%s\nleaked a connection, because it didn't close its rows or end its transaction", what)
	}
	db.mu.Lock()
	defer db.mu.Unlock()
	statements := db.statements
	db.statements = nil
	for _, statement := range statements {
		if !statement.Cancelable {
			t.Fatalf("%s\nran a query without ctx; use QueryContext or QueryRowContext", what)
		}
	}
	return statements
}
