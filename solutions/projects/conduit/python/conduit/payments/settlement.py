"""A payment's state machine, which both responses and webhooks go through."""

import logging

from conduit.db.database import Connection, Database
from conduit.events import outbox
from conduit.events.contract import Event
from conduit.payments import ledger, store
from conduit.payments.models import Payment, ProviderTransaction

logger = logging.getLogger(__name__)


class Settlement:
    def __init__(self, database: Database, fee_bps: int) -> None:
        self._database = database
        self._fee_bps = fee_bps

    def apply(self, reported: ProviderTransaction) -> None:
        """Records what the provider said, unless it's a duplicate or out of date."""
        with self._database.transaction() as conn:
            # With the lock, only one of several concurrent reports sees the old status.
            payment = store.find(conn, reported.reference, lock=True)
            if payment is None or payment.amount != reported.amount:
                logger.warning("%s doesn't match any payment", reported.id)
                return
            match reported.type, payment.status:
                case "charge", "pending":
                    self._apply_charge(conn, payment, reported)
                case "refund", "refunding":
                    self._apply_refund(conn, payment, reported)
                case "chargeback", "succeeded" if reported.status == "succeeded":
                    ledger.reverse(conn, payment, "chargeback")

    def _apply_charge(
        self, conn: Connection, payment: Payment, charge: ProviderTransaction
    ) -> None:
        store.set_charge_id(conn, payment.id, charge.id)
        if charge.status == "succeeded":
            store.settle(conn, payment.id, "succeeded")
            ledger.record_payment(conn, payment, self._fee_bps)
            outbox.insert(conn, Event.PAYMENT_SUCCEEDED, {"id": payment.id})
        elif charge.status == "failed":
            store.settle(conn, payment.id, "failed")
            outbox.insert(conn, Event.PAYMENT_FAILED, {"id": payment.id})

    def _apply_refund(
        self, conn: Connection, payment: Payment, refund: ProviderTransaction
    ) -> None:
        store.set_refund_id(conn, payment.id, refund.id)
        if refund.status == "succeeded":
            store.settle(conn, payment.id, "refunded")
            ledger.reverse(conn, payment, "refund")
            outbox.insert(conn, Event.PAYMENT_REFUNDED, {"id": payment.id})
