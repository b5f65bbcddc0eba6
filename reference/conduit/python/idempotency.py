"""Idempotency keys, which make it safe to retry publishing an article."""

from __future__ import annotations

import hashlib
import json
import re
from sqlite3 import Connection

import article_store
from article_store import Article
from web import ApiError, Json, Request


def read_key(request: Request) -> str | None:
    key = request.headers.get("Idempotency-Key")
    if key is not None and not re.fullmatch(r"[!-~]{1,255}", key):
        raise ApiError(
            422, {"idempotency_key": "must be 1 to 255 visible ASCII characters"}
        )
    return key


def find_article(
    db: Connection, user_id: int, key: str, values: Json
) -> Article | None:
    """Returns the article that the key created, or None if the key is unused."""
    row = db.execute(
        """
        SELECT slug, fingerprint
        FROM idempotency_keys JOIN articles ON articles.id = article_id
        WHERE user_id = ? AND key = ?
        """,
        (user_id, key),
    ).fetchone()
    if row is None:
        return None
    # Compare with the original request, because the article may have been edited.
    if row["fingerprint"] != fingerprint(values):
        raise ApiError(422, {"idempotency_key": "was used for another article"})
    return article_store.find(db, row["slug"])


def save_key(db: Connection, key: str, values: Json, article: Article) -> None:
    db.execute(
        """
        INSERT INTO idempotency_keys (user_id, key, fingerprint, article_id)
        VALUES (?, ?, ?, ?)
        """,
        (article.author_id, key, fingerprint(values), article.id),
    )


def fingerprint(values: Json) -> str:
    # Hash the parsed values, so that field order and whitespace don't matter.
    return hashlib.sha256(json.dumps(values, sort_keys=True).encode()).hexdigest()
