"""Queries for articles. The caller provides the transaction."""

from __future__ import annotations

import re
import secrets
from dataclasses import asdict, dataclass, replace
from sqlite3 import Connection

from database import now
from web import ApiError, Json


@dataclass(frozen=True)
class Article:
    id: int
    author_id: int
    slug: str
    title: str
    description: str
    body: str
    created_at: str
    updated_at: str


def find(db: Connection, slug: str) -> Article:
    row = db.execute("SELECT * FROM articles WHERE slug = ?", (slug,)).fetchone()
    if row is None:
        raise ApiError(404, {"article": "not found"})
    return Article(**row)


def create(db: Connection, author_id: int, values: Json) -> Article:
    slug = unused_slug(db, values["title"])
    db.execute(
        """
        INSERT INTO articles
            (author_id, slug, title, description, body, created_at, updated_at)
        VALUES (:author_id, :slug, :title, :description, :body, :now, :now)
        """,
        {**values, "author_id": author_id, "slug": slug, "now": now()},
    )
    article = find(db, slug)
    add_tags(db, article.id, values["tagList"])
    return article


def update(db: Connection, article: Article, changes: Json) -> Article:
    title = changes.get("title", article.title)
    updated = replace(
        article,
        slug=article.slug if title == article.title else unused_slug(db, title),
        title=title,
        description=changes.get("description", article.description),
        body=changes.get("body", article.body),
        updated_at=now(),
    )
    db.execute(
        """
        UPDATE articles
        SET slug = :slug, title = :title, description = :description, body = :body,
            updated_at = :updated_at
        WHERE id = :id
        """,
        asdict(updated),
    )
    if "tagList" in changes:
        db.execute("DELETE FROM article_tags WHERE article_id = ?", (article.id,))
        add_tags(db, article.id, changes["tagList"])
    return updated


def delete(db: Connection, article_id: int) -> None:
    # ON DELETE CASCADE removes the rows that refer to the article.
    db.execute("DELETE FROM articles WHERE id = ?", (article_id,))


def unused_slug(db: Connection, title: str) -> str:
    base = "-".join(re.findall(r"[a-z0-9]+", title.lower())) or "article"
    slug = base
    # "feed" is reserved for /api/articles/feed.
    while slug == "feed" or slug_exists(db, slug):
        slug = f"{base}-{secrets.token_hex(4)}"
    return slug


def slug_exists(db: Connection, slug: str) -> bool:
    row = db.execute("SELECT 1 FROM articles WHERE slug = ?", (slug,)).fetchone()
    return row is not None


def add_tags(db: Connection, article_id: int, tags: list[str]) -> None:
    db.executemany(
        "INSERT OR IGNORE INTO article_tags (article_id, tag) VALUES (?, ?)",
        [(article_id, tag) for tag in tags],
    )


def tags_of(db: Connection, article_id: int) -> list[str]:
    rows = db.execute(
        "SELECT tag FROM article_tags WHERE article_id = ? ORDER BY tag", (article_id,)
    )
    return [row["tag"] for row in rows]


def all_tags(db: Connection) -> list[str]:
    rows = db.execute("SELECT DISTINCT tag FROM article_tags ORDER BY tag")
    return [row["tag"] for row in rows]


def add_favorite(db: Connection, article_id: int, user_id: int) -> None:
    db.execute(
        "INSERT OR IGNORE INTO favorites (article_id, user_id) VALUES (?, ?)",
        (article_id, user_id),
    )


def remove_favorite(db: Connection, article_id: int, user_id: int) -> None:
    db.execute(
        "DELETE FROM favorites WHERE article_id = ? AND user_id = ?",
        (article_id, user_id),
    )


def is_favorite(db: Connection, article_id: int, user_id: int | None) -> bool:
    row = db.execute(
        "SELECT 1 FROM favorites WHERE article_id = ? AND user_id = ?",
        (article_id, user_id),
    ).fetchone()
    return row is not None


def count_favorites(db: Connection, article_id: int) -> int:
    # Unlike a stored counter, a count of the rows can't get out of sync.
    row = db.execute(
        "SELECT count(*) FROM favorites WHERE article_id = ?", (article_id,)
    ).fetchone()
    return int(row[0])


# A client's input only selects from these conditions. Its values are bound as
# parameters, so they never become part of the SQL.
FILTERS = {
    "tag": "id IN (SELECT article_id FROM article_tags WHERE tag = :tag)",
    "author": "author_id = (SELECT id FROM users WHERE username = :author)",
    "favorited": """id IN (
        SELECT article_id FROM favorites JOIN users ON users.id = user_id
        WHERE username = :favorited
    )""",
    "follower_id": """author_id IN (
        SELECT followed_id FROM follows WHERE follower_id = :follower_id
    )""",
}


def search(
    db: Connection, filters: Json, limit: int, offset: int
) -> tuple[list[Article], int]:
    """Returns one page of the matching articles, and the total number of matches."""
    where = " AND ".join(FILTERS[name] for name in filters) or "TRUE"
    count = db.execute(f"SELECT count(*) FROM articles WHERE {where}", filters)
    total = count.fetchone()[0]
    # IDs follow the order of creation, and unlike timestamps, they are never equal.
    rows = db.execute(
        f"""
        SELECT * FROM articles WHERE {where}
        ORDER BY id DESC LIMIT :limit OFFSET :offset
        """,
        {**filters, "limit": limit, "offset": offset},
    )
    return [Article(**row) for row in rows], total
