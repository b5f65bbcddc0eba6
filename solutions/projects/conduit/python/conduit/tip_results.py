"""Handles the events in which the payments service reports on a tip's payment."""

from typing import Any

from conduit.db import tips
from conduit.db.database import Connection
from conduit.events import outbox
from conduit.events.contract import Event


def handle(conn: Connection, event: Event, values: dict[str, Any]) -> None:
    tip = tips.lock(conn, values["id"])
    if tip is None:
        return
    # Any other combination is a duplicate or a late event, which changes nothing.
    match tip.status, event:
        case "pending", Event.PAYMENT_SUCCEEDED if tip.current_slug is None:
            # The saga's last step has failed, so it compensates for the charge.
            tips.set_status(conn, tip.id, "refunding")
            outbox.insert(conn, Event.REFUND_REQUESTED, {"id": tip.id})
        case "pending", Event.PAYMENT_SUCCEEDED:
            tips.set_status(conn, tip.id, "succeeded")
        case "pending", Event.PAYMENT_FAILED:
            tips.set_status(conn, tip.id, "failed")
        case "refunding", Event.PAYMENT_REFUNDED:
            tips.set_status(conn, tip.id, "refunded")
