"""Queries on single articles."""

import re
import secrets
from dataclasses import asdict, replace
from datetime import UTC, datetime
from typing import Any

from conduit.db import profiles, tags
from conduit.db.database import Connection, Row, advisory_lock, search_value
from conduit.errors import ApiError
from conduit.models import Article, Draft

# Subqueries deliver everything about an article in one row. Joins would produce a
# row for each combination of a tag and a favorite, which would inflate the count.
COLUMNS = f"""
    articles.id, slug, title, description, language, created_at, updated_at,
    ARRAY(SELECT tag FROM article_tags WHERE article_id = articles.id) AS tags,
    (SELECT count(*) FROM comments WHERE article_id = articles.id) AS comments_count,
    (SELECT count(*) FROM favorites WHERE article_id = articles.id) AS favorites_count,
    EXISTS (
        SELECT 1 FROM favorites
        WHERE article_id = articles.id AND user_id = %(viewer_id)s
    ) AS favorited,
    {profiles.COLUMNS}
"""


def get(conn: Connection, slug: str, viewer_id: str | None) -> Article:
    row = conn.execute(
        f"""
        SELECT {COLUMNS}, body
        FROM articles JOIN users ON users.id = author_id
        WHERE slug = %(slug)s
        """,
        {"slug": search_value(slug), "viewer_id": viewer_id},
    ).fetchone()
    if row is None:
        raise ApiError(404, {"article": "not found"})
    return from_row(row)


def get_id(conn: Connection, slug: str, *, lock: bool = False) -> int:
    """With `lock`, nobody else can change the article until the transaction ends."""
    query = "SELECT id FROM articles WHERE slug = %s"
    if lock:
        query += " FOR UPDATE"
    row = conn.execute(query, (search_value(slug),)).fetchone()
    if row is None:
        raise ApiError(404, {"article": "not found"})
    return int(row["id"])


def slugs_by_author(conn: Connection, author_id: str) -> list[str]:
    rows = conn.execute("SELECT slug FROM articles WHERE author_id = %s", (author_id,))
    return [row["slug"] for row in rows]


def insert(conn: Connection, author_id: str, draft: Draft) -> Article:
    slug = unused_slug(conn, draft.title)
    now = datetime.now(UTC)
    [row] = conn.execute(
        """
        INSERT INTO articles (
            author_id, slug, title, description, body,
            language,
            created_at, updated_at
        ) VALUES (
            %(author_id)s, %(slug)s, %(title)s, %(description)s, %(body)s,
            %(language)s,
            %(now)s, %(now)s
        ) RETURNING id
        """,
        {**asdict(draft), "author_id": author_id, "slug": slug, "now": now},
    )
    tags.insert(conn, row["id"], draft.tags)
    return get(conn, slug, author_id)


def update(conn: Connection, old: Article, changes: dict[str, Any]) -> Article:
    new = replace(old, **changes)
    # A change of case or punctuation keeps the slug, and so the links to the article.
    keeps_slug = slugify(new.title) == slugify(old.title)
    slug = old.slug if keeps_slug else unused_slug(conn, new.title)
    conn.execute(
        """
        UPDATE articles
        SET slug = %(slug)s, title = %(title)s, description = %(description)s,
            body = %(body)s, language = %(language)s, updated_at = %(now)s
        WHERE id = %(id)s
        """,
        {**asdict(new), "slug": slug, "now": datetime.now(UTC)},
    )
    if "tags" in changes:
        tags.replace(conn, new.id, new.tags)
    return get(conn, slug, new.author.user_id)


def delete(conn: Connection, article_id: int) -> None:
    # ON DELETE CASCADE removes the rows that refer to the article.
    conn.execute("DELETE FROM articles WHERE id = %s", (article_id,))


def unused_slug(conn: Connection, title: str) -> str:
    base = slugify(title)
    slug = base
    # "feed" is reserved for /api/articles/feed.
    while slug == "feed" or is_taken(conn, slug):
        slug = f"{base}-{secrets.token_hex(4)}"
    return slug


def slugify(title: str) -> str:
    return "-".join(re.findall(r"[a-z0-9]+", title.lower())) or "article"


def is_taken(conn: Connection, slug: str) -> bool:
    advisory_lock(conn, f"slug {slug}")  # A free slug stays free until the commit.
    row = conn.execute("SELECT 1 FROM articles WHERE slug = %s", (slug,)).fetchone()
    return row is not None


def from_row(row: Row) -> Article:
    return Article(
        id=row["id"],
        slug=row["slug"],
        title=row["title"],
        description=row["description"],
        body=row["body"],
        language=row["language"],
        tags=sorted(row["tags"]),
        created_at=row["created_at"],
        updated_at=row["updated_at"],
        favorited=row["favorited"],
        favorites_count=row["favorites_count"],
        comments_count=row["comments_count"],
        author=profiles.from_row(row),
    )
