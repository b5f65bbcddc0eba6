"""What the two services have agreed on: the events, their fields and their queues."""

from enum import StrEnum
from typing import Any, Literal

from marshmallow import ValidationError, fields

from conduit.schemas import IDENTIFIER, BaseSchema, PaymentSchema


class Event(StrEnum):
    """The values are the routing keys."""

    TIP_REQUESTED = "tip.requested"
    PAYMENT_SUCCEEDED = "payment.succeeded"
    PAYMENT_FAILED = "payment.failed"
    REFUND_REQUESTED = "refund.requested"
    PAYMENT_REFUNDED = "payment.refunded"


QueueName = Literal["payments", "tips"]

EXCHANGE = "events"
DEAD_LETTERS = "dead-letters"
BINDINGS: dict[QueueName, list[Event]] = {
    "payments": [Event.TIP_REQUESTED, Event.REFUND_REQUESTED],
    "tips": [Event.PAYMENT_SUCCEEDED, Event.PAYMENT_FAILED, Event.PAYMENT_REFUNDED],
}


class PoisonError(Exception):
    """A message can never be processed, so there is no point in retrying it."""


class PaymentIdSchema(BaseSchema):
    id = fields.String(required=True, validate=IDENTIFIER)


def decode(routing_key: str, body: bytes) -> tuple[Event, dict[str, Any]]:
    try:
        event = Event(routing_key)
        schema = PaymentSchema() if event is Event.TIP_REQUESTED else PaymentIdSchema()
        return event, schema.loads(body)
    # Invalid UTF-8 is a ValueError, but not a JSONDecodeError.
    except (ValueError, RecursionError, ValidationError) as error:
        raise PoisonError(str(error)) from error
