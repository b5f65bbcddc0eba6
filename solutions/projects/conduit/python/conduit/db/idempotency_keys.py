"""Idempotency keys, which make it safe to retry publishing an article."""

import hashlib
import json

from conduit.db.database import Connection
from conduit.errors import ApiError
from conduit.models import Article, Draft


def find_slug(conn: Connection, user_id: str, key: str, draft: Draft) -> str | None:
    """Returns the slug of the article that the key created, if it has been used."""
    row = conn.execute(
        """
        SELECT slug, fingerprint
        FROM idempotency_keys JOIN articles ON articles.id = article_id
        WHERE user_id = %s AND key = %s
        """,
        (user_id, key),
    ).fetchone()
    if row is None:
        return None
    # Compare with the original request, because the article may have been edited.
    if row["fingerprint"] != fingerprint(draft):
        raise ApiError(422, {"idempotency_key": "was used for another article"})
    return str(row["slug"])


def insert(conn: Connection, key: str, draft: Draft, article: Article) -> None:
    conn.execute(
        """
        INSERT INTO idempotency_keys (user_id, key, fingerprint, article_id)
        VALUES (%s, %s, %s, %s)
        """,
        (article.author.user_id, key, fingerprint(draft), article.id),
    )


def fingerprint(draft: Draft) -> str:
    # Hash the parsed values, so that field order and whitespace don't matter.
    # The language is left out, because stored fingerprints must keep matching.
    values = [draft.title, draft.description, draft.body, draft.tags]
    return hashlib.sha256(json.dumps(values).encode()).hexdigest()
