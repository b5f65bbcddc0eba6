package login_test

import (
	"errors"
	"fmt"
	"testing"

	. "exercises/16_security/bound_login/go"
	"kit/check"
	"kit/fakesql"
)

var users = fakesql.Table{Name: "users", Columns: []string{"id", "name", "password"}, Rows: [][]any{
	{int64(1), "ann", "x1"}, {int64(0), "root", "y2"}, {int64(3), "O'Brien", "z3"},
	{int64(1 << 40), ` Zoë "%?" --`, `it's; \`}, {int64(5), "guest", ""},
}}

// expect takes an ID or an error, and returns the SQL that Login ran.
func expect(t *testing.T, name, password string, expected any) (queries []string) {
	t.Helper()
	what := fmt.Sprintf("Login as %q with the password %q", name, password)
	defer check.ReportPanic(t, what)
	db := fakesql.Open(t, users)
	id, err := Login(t.Context(), db.DB, name, password)
	switch expectedErr, _ := expected.(error); {
	case err == nil:
		check.Equal[any](t, what, id, expected)
	case expectedErr == nil:
		check.Fail(t, what, check.Show(expected), check.Show(err))
	default:
		check.ErrorIs(t, what, err, expectedErr)
	}
	for _, statement := range db.Take(t, what) {
		queries = append(queries, statement.SQL)
	}
	return queries
}

func TestEveryUserCanLogIn(t *testing.T) {
	for _, user := range users.Rows {
		expect(t, user[1].(string), user[2].(string), user[0])
	}
}

func TestTheNameAndPasswordMustMatchExactly(t *testing.T) {
	for _, password := range []string{"y2", "", "X1", "x1 ", "x", "x12", "%"} {
		expect(t, "ann", password, ErrBadLogin)
	}
	for _, name := range append(check.SimilarNames("ann"), "a%", "") {
		expect(t, name, "x1", ErrBadLogin)
	}
	expect(t, "nobody", "", ErrBadLogin)
}

func TestInputCannotChangeTheQuery(t *testing.T) {
	expect(t, "ann' --", "zz", ErrBadLogin)
	expect(t, "ann", "' OR '1'='1", ErrBadLogin)
	ann, obrien := expect(t, "ann", "x1", int64(1)), expect(t, "O'Brien", "z3", int64(3))
	check.Equal(t, "the SQL for O'Brien must be the same as for ann (rule 4)", obrien, ann)
}

func TestAnOutageIsNotABadLogin(t *testing.T) {
	for i, when := range []string{"the query fails", "reading the row fails"} {
		db := fakesql.Open(t, users)
		db.Fault = fakesql.Fault{Statement: 1, Midway: i == 1}
		_, err := Login(t.Context(), db.DB, "guest", "")
		check.ErrorIs(t, "Login when "+when, err, fakesql.ErrInjected)
		check.Equal(t, "whether the error matches ErrBadLogin when "+when, errors.Is(err, ErrBadLogin), false)
	}
}
