"""Handlers and queries for comments."""

from __future__ import annotations

from sqlite3 import Connection, Row

import article_store
import auth
import validation
from app import App
from database import now
from profiles import profile_json
from web import ApiError, Json, Request, Response


def create_comment(app: App, request: Request) -> Response:
    user = auth.require_user(app, request)
    with app.database.transaction() as db:
        article = article_store.find(db, request.params["slug"])
        fields = validation.read_object(request, "comment")
        values = validation.validate(fields, {"body": validation.text})
        comment_id = db.execute(
            """
            INSERT INTO comments (article_id, author_id, body, created_at)
            VALUES (?, ?, ?, ?)
            """,
            (article.id, user.id, values["body"], now()),
        ).lastrowid
        row = db.execute(
            "SELECT * FROM comments WHERE id = ?", (comment_id,)
        ).fetchone()
        return Response(201, {"comment": comment_json(db, row, user.id)})


def list_comments(app: App, request: Request) -> Response:
    viewer_id = auth.optional_user_id(app, request)
    with app.database.transaction() as db:
        article = article_store.find(db, request.params["slug"])
        rows = db.execute(
            "SELECT * FROM comments WHERE article_id = ? ORDER BY id", (article.id,)
        )
        comments = [comment_json(db, row, viewer_id) for row in rows]
        return Response(200, {"comments": comments})


def delete_comment(app: App, request: Request) -> Response:
    user = auth.require_user(app, request)
    with app.database.transaction() as db:
        article = article_store.find(db, request.params["slug"])
        # Matching on both IDs makes a comment reachable only through its article.
        row = db.execute(
            "SELECT * FROM comments WHERE id = ? AND article_id = ?",
            (validation.parse_id(request.params["id"]), article.id),
        ).fetchone()
        if row is None:
            raise ApiError(404, {"comment": "not found"})
        if row["author_id"] != user.id:
            raise ApiError(403, {"comment": "forbidden"})
        db.execute("DELETE FROM comments WHERE id = ?", (row["id"],))
        return Response(204)


def comment_json(db: Connection, row: Row, viewer_id: int | None) -> Json:
    return {
        "id": row["id"],
        "body": row["body"],
        "createdAt": row["created_at"],
        "updatedAt": row["created_at"],  # Comments can't be edited.
        "author": profile_json(db, row["author_id"], viewer_id),
    }
