"""The endpoints for other services and operators, which need the service token."""

import hmac
import logging
from dataclasses import asdict
from typing import Any

from flask import Blueprint, request
from flask.typing import ResponseReturnValue

from conduit.errors import ApiError, handle_api_error
from conduit.http_client import CallError
from conduit.payments import balances, ledger, store
from conduit.payments.models import ConflictError, NewPayment, Payment, Payout
from conduit.payments.reconciliation import reconcile
from conduit.payments.services import services
from conduit.request_body import read_object
from conduit.schemas import PaymentSchema, PayoutSchema

logger = logging.getLogger(__name__)

blueprint = Blueprint("payments", __name__)


@blueprint.before_request
def require_service_token() -> None:
    expected = f"Bearer {services().config.service_token}"
    actual = request.headers.get("Authorization", "")
    # Compare bytes, because compare_digest raises TypeError for a non-ASCII string.
    if not hmac.compare_digest(actual.encode("latin-1"), expected.encode()):
        raise ApiError(401, {"token": "is missing or invalid"})


@blueprint.errorhandler(ConflictError)
def handle_conflict(error: ConflictError) -> ResponseReturnValue:
    return handle_api_error(ApiError(409, {"id": str(error)}))


@blueprint.put("/payments/<payment_id>")
def put_payment(payment_id: str) -> ResponseReturnValue:
    values = PaymentSchema().load(read_object("payment") | {"id": payment_id})
    # The poller makes the charge, so there is never one without a committed row.
    with services().database.connection() as conn:
        payment, created = store.get_or_create(conn, NewPayment(**values))
    return {"payment": payment_json(payment)}, 201 if created else 200


@blueprint.get("/payments/<payment_id>")
def get_payment(payment_id: str) -> ResponseReturnValue:
    with services().database.connection() as conn:
        payment = store.find(conn, payment_id)
    if payment is None:
        raise ApiError(404, {"payment": "not found"})
    return {"payment": payment_json(payment)}


@blueprint.put("/payouts/<payout_id>")
def put_payout(payout_id: str) -> ResponseReturnValue:
    payout = Payout(**PayoutSchema().load(read_object("payout") | {"id": payout_id}))
    try:
        with services().database.transaction() as conn:
            created = ledger.record_payout(conn, payout)
    except ledger.InsufficientFundsError:
        raise ApiError(422, {"amount": "exceeds the balance"}) from None
    return {"payout": asdict(payout)}, 201 if created else 200


@blueprint.get("/accounts/<account>")
def get_account(account: str) -> ResponseReturnValue:
    with services().database.connection() as conn:
        return {"account": {"id": account, "balance": balances.get(conn, account)}}


@blueprint.get("/accounts/<account>/entries")
def list_entries(account: str) -> ResponseReturnValue:
    with services().database.connection() as conn:
        return {"entries": [asdict(entry) for entry in ledger.entries(conn, account)]}


@blueprint.post("/projections/rebuild")
def rebuild_projections() -> ResponseReturnValue:
    with services().database.transaction() as conn:
        balances.rebuild(conn)
    return "", 204


@blueprint.post("/reconciliations")
def run_reconciliation() -> ResponseReturnValue:
    try:
        return asdict(reconcile(services().database, services().provider))
    except CallError as error:
        logger.warning("can't list the provider's transactions: %s", error)
        raise ApiError(502, {"provider": "didn't return its whole list"}) from error


def payment_json(payment: Payment) -> dict[str, Any]:
    return {
        "id": payment.id,
        "payer": payment.payer,
        "payee": payment.payee,
        "amount": payment.amount,
        "status": payment.status,
    }
