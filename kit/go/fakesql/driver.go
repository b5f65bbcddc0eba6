package fakesql

import (
	"context"
	"database/sql/driver"
	"errors"
	"io"
)

// A connection has no state, so it is also its own driver, connector and transaction.
type connection struct{ db *DB }

func (c connection) Driver() driver.Driver                        { return c }
func (c connection) Open(string) (driver.Conn, error)             { return c, nil }
func (c connection) Connect(context.Context) (driver.Conn, error) { return c, nil }
func (c connection) Prepare(sql string) (driver.Stmt, error)      { return prepared{c.db, sql}, nil }
func (c connection) Close() error                                 { return nil }

func (c connection) Begin() (driver.Tx, error)                                    { return c, nil }
func (c connection) BeginTx(context.Context, driver.TxOptions) (driver.Tx, error) { return c, nil }
func (c connection) Commit() error                                                { return nil }
func (c connection) Rollback() error                                              { return nil }

type prepared struct {
	db  *DB
	sql string
}

var errOnlyQueries = errors.New("fakesql only runs queries; use QueryContext")

func (s prepared) Close() error                               { return nil }
func (s prepared) NumInput() int                              { return -1 }
func (s prepared) Exec([]driver.Value) (driver.Result, error) { return nil, errOnlyQueries }
func (s prepared) Query([]driver.Value) (driver.Rows, error)  { return nil, errOnlyQueries }

func (s prepared) QueryContext(ctx context.Context, args []driver.NamedValue) (driver.Rows, error) {
	db := s.db
	db.mu.Lock()
	defer db.mu.Unlock()
	p := &parser{db: db, args: args}
	result, err := p.run(s.sql)
	statement := Statement{SQL: s.sql, Columns: p.mentioned, Rows: len(result.Rows)}
	statement.Cancelable = ctx.Done() != nil
	for _, arg := range args {
		statement.Args = append(statement.Args, arg.Value)
	}
	db.statements = append(db.statements, statement)
	switch {
	case err != nil:
		return nil, err
	case db.Fault.Statement != len(db.statements):
		return &cursor{result.Columns, result.Rows, io.EOF}, nil
	case db.Fault.Midway:
		return &cursor{result.Columns, result.Rows[:len(result.Rows)/2], ErrInjected}, nil
	}
	return nil, ErrInjected
}

type cursor struct {
	columns []string
	rows    [][]any
	end     error
}

func (c *cursor) Columns() []string { return c.columns }
func (c *cursor) Close() error      { return nil }

func (c *cursor) Next(dest []driver.Value) error {
	if len(c.rows) == 0 {
		return c.end
	}
	for i, value := range c.rows[0] {
		dest[i] = value
	}
	c.rows = c.rows[1:]
	return nil
}
