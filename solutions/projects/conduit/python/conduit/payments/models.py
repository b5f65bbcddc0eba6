"""The data that the payments service works with."""

from dataclasses import dataclass
from typing import Literal

Status = Literal["pending", "succeeded", "failed", "refunding", "refunded"]
TransactionType = Literal["payment", "payout", "refund", "chargeback"]


class ConflictError(Exception):
    """A request contradicts what is already recorded under its ID."""


@dataclass(frozen=True)
class NewPayment:
    """The parts of a payment that the caller chooses."""

    id: str
    payer: str
    payee: str
    amount: int
    payment_method: str


@dataclass(frozen=True)
class Payment(NewPayment):
    status: Status
    charge_id: str | None
    refund_id: str | None


@dataclass(frozen=True)
class ProviderTransaction:
    """What the provider says about a movement of money, such as a charge."""

    type: str
    id: str
    reference: str  # The payment's ID.
    amount: int
    status: str


@dataclass(frozen=True)
class Payout:
    id: str
    account: str
    amount: int


@dataclass(frozen=True)
class Entry:
    """One line of an account's statement."""

    type: TransactionType
    reference: str
    amount: int
