package fakesql

import (
	"database/sql"
	"strings"
	"testing"

	"kit/check"
)

func open(t *testing.T) *DB {
	return Open(t,
		Table{"users", []string{"id", "name"}, [][]any{{int64(1), "ann"}, {int64(2), "O'B"}, {int64(3), "5%É"}}},
		Table{"pets", []string{"owner", "name"}, [][]any{{int64(1), "rex"}, {int64(1), "tom"}}})
}

func ask(t *testing.T, db *DB, query string, args ...any) (string, error) {
	rows, err := db.QueryContext(t.Context(), query, args...)
	if err != nil {
		return "", err
	}
	defer rows.Close()
	var values []string
	for rows.Next() {
		var value any
		check.NoError(t, query, rows.Scan(&value))
		values = append(values, text(value))
	}
	return strings.Join(values, " "), rows.Err()
}

func TestQueries(t *testing.T) {
	for query, expected := range map[string]string{
		"id FROM users WHERE name = 'O''B';":                               "2",
		"id FROM users WHERE name = '' OR 1=1 --' AND id = 9":              "1 2 3",
		"id FROM users WHERE id = 1 OR id > 1 AND NOT (id = 2)":            "1 3",
		"id FROM users WHERE name LIKE 'A_' || '%'":                        "1",
		"id FROM users WHERE name LIKE '%!%_' ESCAPE '!'":                  "3",
		"id FROM users WHERE name LIKE '%é' OR id IN ()":                   "",
		"instr(lower(name), 'b') FROM users":                               "0 3 0",
		"id FROM users ORDER BY 'name'":                                    "1 2 3",
		"id FROM users ORDER BY 1 DESC LIMIT 5 OFFSET 2 * 1":               "1",
		"id FROM users WHERE NOT id IN (1, NULL)":                          "",
		"id FROM users WHERE id IN (SELECT owner FROM pets)":               "1",
		"(SELECT owner FROM pets WHERE false) IS NULL FROM pets":           "1 1",
		"DISTINCT id FROM users JOIN pets AS p ON p.owner = id":            "1",
		"p.name FROM users LEFT JOIN pets p ON owner = id ORDER BY p.name": "<nil> <nil> rex tom",
	} {
		actual, err := ask(t, open(t), "SELECT "+query)
		check.NoError(t, query, err)
		check.Equal(t, query, actual, expected)
	}
}

func TestErrors(t *testing.T) {
	for query, expected := range map[string]string{
		"id FROM users WHERE name = 'O'B'":        "invalid SQL",
		"id FROM users GROUP BY id":               "doesn't support",
		"id FROM users WHERE":                     "incomplete",
		"id FROM users WHERE name = '?'":          "0 placeholders",
		"id FROM users WHERE id IN (?, ?)":        "no argument",
		"id FROM users WHERE name = ?":            "expected an integer",
		"id FROM users LIMIT id":                  "isn't available",
		"age FROM users":                          "no such column",
		"name FROM users JOIN pets ON owner = id": "ambiguous",
	} {
		if _, err := ask(t, open(t), "SELECT "+query, 1); err == nil || !strings.Contains(err.Error(), expected) {
			check.Fail(t, query, expected, check.Show(err))
		}
	}
}

func TestRecordsStatements(t *testing.T) {
	const query = "SELECT name FROM users WHERE id IN (?, ?1, $1, :other)"
	db := open(t)
	actual, _ := ask(t, db, query, 1, sql.Named("other", 2))
	check.Equal(t, query, actual, "ann O'B")
	check.Equal(t, "Take", db.Take(t, query),
		[]Statement{{query, []any{int64(1), int64(2)}, []string{"users.name", "users.id"}, 2, true}})
}

func TestFaults(t *testing.T) {
	for midway, expected := range map[bool]string{false: "", true: "rex"} {
		db := open(t)
		db.Fault = Fault{Statement: 1, Midway: midway}
		actual, err := ask(t, db, "SELECT name FROM pets")
		check.Equal(t, "the first statement", []any{actual, err}, []any{expected, ErrInjected})
		_, err = ask(t, db, "SELECT name FROM pets")
		check.NoError(t, "the second statement", err)
	}
}
