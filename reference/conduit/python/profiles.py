"""Profiles, which are the public part of an account, and follows."""

from __future__ import annotations

from sqlite3 import Connection

import auth
from app import App
from web import ApiError, Json, Request, Response


def get_profile(app: App, request: Request) -> Response:
    viewer_id = auth.optional_user_id(app, request)
    with app.database.transaction() as db:
        user_id = find_user_id(db, request.params["username"])
        return Response(200, {"profile": profile_json(db, user_id, viewer_id)})


def follow(app: App, request: Request) -> Response:
    user = auth.require_user(app, request)
    with app.database.transaction() as db:
        followed_id = find_user_id(db, request.params["username"])
        if followed_id == user.id:
            raise ApiError(422, {"profile": "is your own"})
        # OR IGNORE makes the request idempotent.
        db.execute(
            "INSERT OR IGNORE INTO follows (follower_id, followed_id) VALUES (?, ?)",
            (user.id, followed_id),
        )
        return Response(200, {"profile": profile_json(db, followed_id, user.id)})


def unfollow(app: App, request: Request) -> Response:
    user = auth.require_user(app, request)
    with app.database.transaction() as db:
        followed_id = find_user_id(db, request.params["username"])
        db.execute(
            "DELETE FROM follows WHERE follower_id = ? AND followed_id = ?",
            (user.id, followed_id),
        )
        return Response(200, {"profile": profile_json(db, followed_id, user.id)})


def find_user_id(db: Connection, username: str) -> int:
    row = db.execute("SELECT id FROM users WHERE username = ?", (username,)).fetchone()
    if row is None:
        raise ApiError(404, {"profile": "not found"})
    return int(row["id"])


def profile_json(db: Connection, user_id: int, viewer_id: int | None) -> Json:
    # An anonymous viewer's ID is NULL, which isn't equal to anything in SQL.
    following = db.execute(
        "SELECT 1 FROM follows WHERE follower_id = ? AND followed_id = ?",
        (viewer_id, user_id),
    ).fetchone()
    user = db.execute("SELECT * FROM users WHERE id = ?", (user_id,)).fetchone()
    return {
        "username": user["username"],
        "bio": user["bio"],
        "image": user["image"],
        "following": following is not None,
    }
