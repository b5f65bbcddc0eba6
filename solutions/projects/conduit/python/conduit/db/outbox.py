"""Queries on the outbox, the queue of notifications that are still to be sent."""

from datetime import timedelta

from psycopg.types.json import Jsonb

from conduit.db.database import Connection
from conduit.models import Notification


def insert(conn: Connection, comment_id: int, trace_headers: dict[str, str]) -> None:
    """Call this in the comment's transaction, so that both are stored or neither."""
    conn.execute(
        "INSERT INTO outbox (comment_id, trace_headers) VALUES (%s, %s)",
        (comment_id, Jsonb(trace_headers)),
    )


def claim(conn: Connection, lease: float) -> Notification | None:
    """Leases the notification that has been due for the longest time.

    SKIP LOCKED gives concurrent workers different rows. The row lock ends with this
    statement, and the lease then hides the row. If the worker dies, the lease expires.
    """
    row = conn.execute(
        """
        WITH claimed AS (
            UPDATE outbox SET due_at = now() + %s, attempts = attempts + 1
            WHERE comment_id = (
                SELECT comment_id FROM outbox WHERE due_at <= now()
                ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED
            )
            RETURNING comment_id, idempotency_key, attempts, trace_headers
        )
        SELECT claimed.*, users.email, articles.slug, comments.body
        FROM claimed
        JOIN comments ON comments.id = claimed.comment_id
        JOIN articles ON articles.id = comments.article_id
        JOIN users ON users.id = articles.author_id
        """,
        (timedelta(seconds=lease),),
    ).fetchone()
    return Notification(**row) if row else None


def retry_later(conn: Connection, notification: Notification, delay: float) -> None:
    # `attempts` is a fencing token. If another worker has claimed the row since,
    # this statement matches nothing and leaves that worker's lease alone.
    conn.execute(
        "UPDATE outbox SET due_at = now() + %s WHERE comment_id = %s AND attempts = %s",
        (timedelta(seconds=delay), notification.comment_id, notification.attempts),
    )


def delete(conn: Connection, comment_id: int) -> None:
    conn.execute("DELETE FROM outbox WHERE comment_id = %s", (comment_id,))


def count(conn: Connection) -> int:
    [row] = conn.execute("SELECT count(*) FROM outbox")
    return int(row["count"])
