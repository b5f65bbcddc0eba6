"""Queries on the outbox of events. Each service has this table in its own database."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from psycopg.types.json import Jsonb

from conduit.db.database import Connection
from conduit.events.contract import Event


@dataclass(frozen=True)
class Message:
    id: int
    routing_key: str
    body: str


def insert(conn: Connection, event: Event, body: dict[str, Any]) -> None:
    """Call this in the transaction of the change that the event announces."""
    conn.execute(
        "INSERT INTO event_outbox (routing_key, body) VALUES (%s, %s)",
        (event.value, Jsonb(body)),
    )


def claim(conn: Connection, lease: float) -> Message | None:
    row = conn.execute(
        """
        UPDATE event_outbox SET due_at = now() + %s
        WHERE id = (
            SELECT id FROM event_outbox WHERE due_at <= now()
            ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED
        )
        RETURNING id, routing_key, body::text
        """,
        (timedelta(seconds=lease),),
    ).fetchone()
    return Message(**row) if row else None


def retry_later(conn: Connection, message: Message, delay: float) -> None:
    conn.execute(
        "UPDATE event_outbox SET due_at = now() + %s WHERE id = %s",
        (timedelta(seconds=delay), message.id),
    )


def delete(conn: Connection, message: Message) -> None:
    conn.execute("DELETE FROM event_outbox WHERE id = %s", (message.id,))
