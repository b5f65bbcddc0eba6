from __future__ import annotations

import sqlite3


def login(db: sqlite3.Connection, name: str, password: str) -> int | None:
    sql = "SELECT id FROM users WHERE name = ? AND password = ?"
    row = db.execute(sql, (name, password)).fetchone()
    return None if row is None else int(row[0])
