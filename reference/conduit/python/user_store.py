"""Stores users in the database."""

from __future__ import annotations

import sqlite3
from dataclasses import asdict, dataclass, replace

from database import Database
from web import ApiError, Json


@dataclass(frozen=True)
class User:
    id: int
    username: str
    email: str
    password_hash: str
    bio: str | None = None
    image: str | None = None


class UserStore:
    def __init__(self, database: Database) -> None:
        self.database = database

    def create(self, username: str, email: str, password_hash: str) -> User:
        with self.database.transaction() as db:
            check_conflicts(db, username, email, own_id=None)
            db.execute(
                "INSERT INTO users (username, email, password_hash) VALUES (?, ?, ?)",
                (username, email, password_hash),
            )
            row = db.execute("SELECT * FROM users WHERE email = ?", (email,)).fetchone()
            return User(**row)

    def update(self, user_id: int, changes: Json) -> User:
        with self.database.transaction() as db:
            row = db.execute("SELECT * FROM users WHERE id = ?", (user_id,)).fetchone()
            user = replace(User(**row), **changes)
            check_conflicts(db, user.username, user.email, own_id=user.id)
            db.execute(
                """
                UPDATE users
                SET username = :username, email = :email, bio = :bio, image = :image,
                    password_hash = :password_hash
                WHERE id = :id
                """,
                asdict(user),
            )
            return user

    def find(self, user_id: int) -> User | None:
        with self.database.transaction() as db:
            row = db.execute("SELECT * FROM users WHERE id = ?", (user_id,)).fetchone()
            return User(**row) if row else None

    def find_by_email(self, email: str) -> User | None:
        with self.database.transaction() as db:
            row = db.execute("SELECT * FROM users WHERE email = ?", (email,)).fetchone()
            return User(**row) if row else None


def check_conflicts(
    db: sqlite3.Connection, username: str, email: str, own_id: int | None
) -> None:
    # The UNIQUE constraints would also catch a conflict, but only the first one.
    errors = {}
    row = db.execute("SELECT id FROM users WHERE username = ?", (username,)).fetchone()
    if row and row["id"] != own_id:
        errors["username"] = "has already been taken"
    row = db.execute("SELECT id FROM users WHERE email = ?", (email,)).fetchone()
    if row and row["id"] != own_id:
        errors["email"] = "has already been taken"
    if errors:
        raise ApiError(409, errors)
