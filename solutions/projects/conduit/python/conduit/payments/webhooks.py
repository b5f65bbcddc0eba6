"""Receives the provider's webhooks."""

import hmac

from flask import Blueprint, request
from flask.typing import ResponseReturnValue

from conduit.errors import ApiError
from conduit.payments.models import ProviderTransaction
from conduit.payments.provider import TransactionSchema
from conduit.payments.services import services

blueprint = Blueprint("webhooks", __name__)

HANDLED_EVENTS = {
    "charge.succeeded",
    "charge.failed",
    "refund.succeeded",
    "chargeback.succeeded",
}


@blueprint.before_request
def verify_signature() -> None:
    secret = services().config.webhook_secret.encode()
    # The signature covers the exact bytes, which parsing the JSON would lose.
    expected = hmac.new(secret, request.get_data(), "sha256").hexdigest()
    actual = request.headers.get("Provider-Signature", "")
    if not hmac.compare_digest(actual.encode(), expected.encode()):
        raise ApiError(401, {"signature": "is missing or invalid"})


@blueprint.post("/webhooks/provider")
def receive() -> ResponseReturnValue:
    """Responds after the commit, so the provider resends whatever wasn't stored."""
    match request.get_json(force=True):
        case {"type": str(event), "data": data} if event in HANDLED_EVENTS:
            kind, _, _ = event.partition(".")
            reported = ProviderTransaction(kind, **TransactionSchema().load(data))
            services().settlement.apply(reported)
    return "", 204
