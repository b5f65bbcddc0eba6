"""Fix a SQL injection in a login query

O'Brien cannot log in, and anyone who types `ann' --` is logged in as ann. This is the vulnerable
code. Write `login` to replace it.

    sql = f"SELECT id FROM users WHERE name = '{name}' AND password = '{password}'"
    row = db.execute(sql).fetchone()  # A tuple, or None if no row matches.

The table is `users (id, name, password)`, and names are unique. Names and passwords may contain any
character. (The table stores passwords in plaintext, which a real service must never do.)

1. Return the ID of the user with exactly this name and exactly this password, or `None`.
2. Your SQL text never changes, so values reach the database only as bound parameters.
3. Let database errors propagate to the caller.

Example:

    login(db, "O'Brien", "z3")   returns 3
    login(db, "ann' --", "zz")   returns None

How it's tested: your code runs against a real SQLite database, and the tests record the text of
every statement.
"""

from __future__ import annotations

import sqlite3


def login(db: sqlite3.Connection, name: str, password: str) -> int | None:
    raise NotImplementedError("step 1: run the same query with bound parameters")
