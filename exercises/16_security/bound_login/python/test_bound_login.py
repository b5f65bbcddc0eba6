import sqlite3
from contextlib import closing

from bound_login import login

from practice import TestCase, expect, mismatch

USERS = [
    (1, "ann", "x1"),
    (1000, "anna", "y2"),
    (0, "root", ""),
    (3, "O'Brien", "z3"),
    (4, ' Zoë "Z"; --', "it's 100%\\? "),
]


class Tests(TestCase):
    def test_correct_password_returns_the_id(self):
        for user_id, name, password in USERS[:3]:
            check(name, password, user_id)

    def test_name_and_password_must_match_exactly(self):
        for name in ["bob", "an", "anna", "ANN", "ann ", "a%", ""]:
            check(name, "x1", None)
        for password in ["y2", "x", "x11", "X1", "x1 ", "%", ""]:
            check("ann", password, None)

    def test_every_character_is_allowed(self):
        for user_id, name, password in USERS[3:]:
            check(name, password, user_id)

    def test_input_is_never_read_as_sql(self):
        check("ann' --", "zz", None)
        check("ann", "' OR '1'='1", None)

    def test_sql_text_never_changes(self):
        first, second = check("ann", "x1", 1), check("anna", "y2", 1000)
        expect("the SQL for anna's login, which must be the same as for ann's", second, first)

    def test_database_errors_propagate(self):
        with closing(Database()) as db:
            db.execute("DROP TABLE users")
            try:
                actual = login(db, "ann", "x1")
            except sqlite3.Error:
                return
        expect("login(db, 'ann', 'x1') without a users table", actual, "raises sqlite3.Error")


class RecordingCursor(sqlite3.Cursor):
    def execute(self, sql, parameters=()):
        self.connection.statements.add(sql)
        return super().execute(sql, parameters)


class Database(sqlite3.Connection):
    def __init__(self):
        super().__init__(":memory:")
        self.statements = set()
        self.executescript("CREATE TABLE users (id INTEGER, name TEXT UNIQUE, password TEXT)")
        self.executemany("INSERT INTO users VALUES (?, ?, ?)", USERS)
        self.commit()

    def cursor(self):
        return super().cursor(RecordingCursor)

    def execute(self, sql, parameters=()):
        return self.cursor().execute(sql, parameters)


def check(name, password, expected):
    """Checks one login, and returns the statements that it ran."""
    call = f"login(db, {name!r}, {password!r})"
    with closing(Database()) as db:
        try:
            expect(call, login(db, name, password), expected)
        except (sqlite3.Error, sqlite3.Warning, TypeError, IndexError) as error:
            message = mismatch(call, expected, f"raised {type(error).__name__}")
            raise AssertionError(message) from error
        return sorted(db.statements)
