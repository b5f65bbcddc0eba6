"""Handles the events that Conduit sends to the payments service."""

from typing import Any

from conduit.db.database import Connection
from conduit.events.contract import Event, PoisonError
from conduit.payments import ledger, store
from conduit.payments.models import ConflictError, NewPayment


def handle(conn: Connection, event: Event, values: dict[str, Any]) -> None:
    match event:
        case Event.TIP_REQUESTED:
            record_payment(conn, NewPayment(**values))
        case Event.REFUND_REQUESTED:
            request_refund(conn, values["id"])
        case _:
            raise PoisonError("the payments service doesn't handle this event")


def record_payment(conn: Connection, new: NewPayment) -> None:
    try:
        store.get_or_create(conn, new)
    except ConflictError as error:
        raise PoisonError(f"the ID {new.id} {error}") from error


def request_refund(conn: Connection, payment_id: str) -> None:
    payment = store.find(conn, payment_id, lock=True)
    if payment is None or payment.status in ("pending", "failed"):
        raise PoisonError(f"payment {payment_id} has no charge to refund")
    if ledger.is_charged_back(conn, payment):
        # A refund would return the money a second time, so a person has to decide.
        raise PoisonError(f"payment {payment_id} was charged back")
    if payment.status == "succeeded":
        store.start_refund(conn, payment.id)
