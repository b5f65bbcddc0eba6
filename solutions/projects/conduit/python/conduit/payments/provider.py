"""The client of the payment provider. A CallError means that the outcome is unknown."""

from typing import Any
from urllib.parse import urlencode

from marshmallow import ValidationError, fields

from conduit.http_client import CallError, HttpClient
from conduit.payments.models import Payment, ProviderTransaction
from conduit.schemas import BaseSchema

DECLINED = 402


class TransactionSchema(BaseSchema):
    id = fields.String(required=True)
    reference = fields.String(required=True)
    amount = fields.Integer(required=True, strict=True)
    status = fields.String(required=True)


class ListedTransactionSchema(TransactionSchema):
    type = fields.String(required=True)


class PageSchema(BaseSchema):
    data = fields.List(fields.Nested(ListedTransactionSchema), required=True)
    has_more = fields.Boolean(data_key="hasMore", required=True)


class Provider:
    def __init__(self, url: str, timeout: float) -> None:
        self._client = HttpClient(url, timeout, also_accept={DECLINED})

    def charge(self, payment: Payment) -> ProviderTransaction:
        """Creates the payment's charge, or checks on it. It's safe to repeat."""
        if payment.charge_id:
            # Repeating the POST would only replay the first response.
            status, body = self._client.get(f"/v1/charges/{payment.charge_id}")
        else:
            payload = {
                "amount": payment.amount,
                "paymentMethod": payment.payment_method,
                "reference": payment.id,
            }
            # Every attempt, on any instance, derives the same key.
            headers = {"Idempotency-Key": f"charge:{payment.id}"}
            status, body = self._client.post(payload, headers, "/v1/charges")
        charge = ProviderTransaction("charge", **parse(TransactionSchema(), body))
        if status == 200 or (status == DECLINED and charge.status == "failed"):
            return charge
        raise CallError(f"status {status}")

    def refund(self, payment: Payment) -> ProviderTransaction:
        """Creates the payment's refund, or checks on it. It's safe to repeat."""
        if payment.refund_id:
            status, body = self._client.get(f"/v1/refunds/{payment.refund_id}")
        else:
            payload = {"charge": payment.charge_id}
            headers = {"Idempotency-Key": f"refund:{payment.id}"}
            status, body = self._client.post(payload, headers, "/v1/refunds")
        if status != 200:
            raise CallError(f"status {status}")
        return ProviderTransaction("refund", **parse(TransactionSchema(), body))

    def transactions(self) -> list[ProviderTransaction]:
        """Returns the provider's whole list, or raises. It never returns a part."""
        found: list[ProviderTransaction] = []
        query = ""
        while True:
            status, body = self._client.get(f"/v1/transactions{query}")
            if status != 200:
                raise CallError(f"status {status}")
            page = parse(PageSchema(), body)
            found.extend(ProviderTransaction(**item) for item in page["data"])
            if not page["has_more"]:
                return found
            if not page["data"]:
                raise CallError("an empty page has no ID to continue from")
            query = "?" + urlencode({"startingAfter": found[-1].id})


def parse(schema: BaseSchema, body: bytes) -> dict[str, Any]:
    try:
        return dict(schema.loads(body))
    except (ValueError, ValidationError) as error:
        raise CallError(f"invalid response: {error}") from error
