"""Queries on tips."""

from conduit.db.database import Connection, Row, search_value
from conduit.errors import ApiError
from conduit.models import Tip, TipRequest, TipStatus

COLUMNS = """
    id, requested_slug, amount, payment_method, status,
    (SELECT slug FROM articles WHERE articles.id = article_id) AS current_slug
"""


def get(conn: Connection, sender_id: str, tip_id: str) -> Tip:
    row = conn.execute(
        f"SELECT {COLUMNS} FROM tips WHERE sender_id = %s AND id = %s",
        (sender_id, search_value(tip_id)),
    ).fetchone()
    if row is None:
        raise ApiError(404, {"tip": "not found"})
    return from_row(row)


def find_by_key(conn: Connection, sender_id: str, key: str) -> Tip | None:
    row = conn.execute(
        f"SELECT {COLUMNS} FROM tips WHERE sender_id = %s AND idempotency_key = %s",
        (sender_id, key),
    ).fetchone()
    return from_row(row) if row else None


def lock(conn: Connection, tip_id: str) -> Tip | None:
    row = conn.execute(
        f"SELECT {COLUMNS} FROM tips WHERE id = %s FOR UPDATE", (tip_id,)
    ).fetchone()
    return from_row(row) if row else None


def insert(
    conn: Connection, sender_id: str, key: str, article_id: int, new: TipRequest
) -> Tip:
    [row] = conn.execute(
        f"""
        INSERT INTO tips (
            sender_id, idempotency_key, article_id,
            requested_slug, amount, payment_method
        ) VALUES (%s, %s, %s, %s, %s, %s) RETURNING {COLUMNS}
        """,
        (sender_id, key, article_id, new.slug, new.amount, new.payment_method),
    )
    return from_row(row)


def set_status(conn: Connection, tip_id: str, status: TipStatus) -> None:
    conn.execute("UPDATE tips SET status = %s WHERE id = %s", (status, tip_id))


def from_row(row: Row) -> Tip:
    request = TipRequest(row["requested_slug"], row["amount"], row["payment_method"])
    return Tip(row["id"], request, row["status"], row["current_slug"])
