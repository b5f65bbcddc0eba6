"""Queries on payments. The table is also the queue of calls to the provider."""

from dataclasses import asdict
from datetime import timedelta

from conduit.db.database import Connection, search_value
from conduit.payments.models import ConflictError, NewPayment, Payment, Status

COLUMNS = "id, payer, payee, amount, payment_method, status, charge_id, refund_id"


def get_or_create(conn: Connection, new: NewPayment) -> tuple[Payment, bool]:
    """Returns the payment, and whether this call created it."""
    created = conn.execute(
        f"""
        INSERT INTO payments (id, payer, payee, amount, payment_method)
        VALUES (%(id)s, %(payer)s, %(payee)s, %(amount)s, %(payment_method)s)
        ON CONFLICT (id) DO NOTHING RETURNING {COLUMNS}
        """,
        asdict(new),
    ).fetchone()
    if created:
        return Payment(**created), True
    # The INSERT waited for any concurrent one, so a new statement sees that row.
    [row] = conn.execute(f"SELECT {COLUMNS} FROM payments WHERE id = %s", (new.id,))
    if any(row[name] != value for name, value in asdict(new).items()):
        raise ConflictError("was used for another payment")
    return Payment(**row), False


def find(conn: Connection, payment_id: str, *, lock: bool = False) -> Payment | None:
    query = f"SELECT {COLUMNS} FROM payments WHERE id = %s"
    if lock:
        query += " FOR UPDATE"
    row = conn.execute(query, (search_value(payment_id),)).fetchone()
    return Payment(**row) if row else None


def all_by_id(conn: Connection) -> dict[str, Payment]:
    rows = conn.execute(f"SELECT {COLUMNS} FROM payments")
    return {row["id"]: Payment(**row) for row in rows}


def claim(conn: Connection, lease: float) -> Payment | None:
    """Leases the payment whose next call has been due for the longest time."""
    row = conn.execute(
        f"""
        UPDATE payments SET due_at = now() + %s
        WHERE id = (
            SELECT id FROM payments WHERE due_at <= now()
            ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED
        )
        RETURNING {COLUMNS}
        """,
        (timedelta(seconds=lease),),
    ).fetchone()
    return Payment(**row) if row else None


def retry_later(conn: Connection, payment: Payment, delay: float) -> None:
    """Does nothing if the payment's status has changed since it was claimed."""
    conn.execute(
        "UPDATE payments SET due_at = now() + %s WHERE id = %s AND status = %s",
        (timedelta(seconds=delay), payment.id, payment.status),
    )


def set_charge_id(conn: Connection, payment_id: str, charge_id: str) -> None:
    conn.execute(
        "UPDATE payments SET charge_id = %s WHERE id = %s", (charge_id, payment_id)
    )


def start_refund(conn: Connection, payment_id: str) -> None:
    conn.execute(
        "UPDATE payments SET status = 'refunding', due_at = now() WHERE id = %s",
        (payment_id,),
    )


def set_refund_id(conn: Connection, payment_id: str, refund_id: str) -> None:
    conn.execute(
        "UPDATE payments SET refund_id = %s WHERE id = %s", (refund_id, payment_id)
    )


def settle(conn: Connection, payment_id: str, status: Status) -> None:
    conn.execute(
        "UPDATE payments SET status = %s, due_at = NULL WHERE id = %s",
        (status, payment_id),
    )
