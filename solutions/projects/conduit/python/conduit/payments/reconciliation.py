"""Compares the provider's books with the payments, and records missed chargebacks."""

from collections import Counter, defaultdict
from dataclasses import dataclass, field

from conduit.db.database import Database
from conduit.payments import ledger, store
from conduit.payments.models import Payment, ProviderTransaction
from conduit.payments.provider import Provider


@dataclass(frozen=True)
class Discrepancy:
    kind: str
    reference: str


@dataclass
class Report:
    repaired: list[str] = field(default_factory=list)
    discrepancies: list[Discrepancy] = field(default_factory=list)


def reconcile(database: Database, provider: Provider) -> Report:
    # No snapshot spans both systems. But a status only moves forward, so a payment
    # that is the same before and after the download didn't change in between.
    with database.connection() as conn:
        before = store.all_by_id(conn)
    books = defaultdict[str, list[ProviderTransaction]](list)
    for transaction in provider.transactions():
        if transaction.status == "succeeded":
            books[transaction.reference].append(transaction)
    with database.connection() as conn:
        after = store.all_by_id(conn)

    report = Report()
    for reference in sorted(books.keys() - after.keys()):
        report.discrepancies.append(Discrepancy("unknown_payment", reference))
    for payment in before.values():
        if payment.status in ("pending", "refunding") or payment != after.get(
            payment.id
        ):
            continue
        transactions = books[payment.id]
        is_charged_back = any(item.type == "chargeback" for item in transactions)
        if kind := classify(payment, transactions):
            report.discrepancies.append(Discrepancy(kind, payment.id))
        elif is_charged_back and record_chargeback(database, payment.id):
            report.repaired.append(payment.id)
    return report


def classify(payment: Payment, transactions: list[ProviderTransaction]) -> str | None:
    """Returns the kind of the first discrepancy, if there is one."""
    counts = Counter(item.type for item in transactions)
    expected_charges = 0 if payment.status == "failed" else 1
    expected_refunds = 1 if payment.status == "refunded" else 0
    checks = {
        "extra_charge": counts["charge"] > expected_charges,
        "missing_charge": counts["charge"] < expected_charges,
        "wrong_amount": any(item.amount != payment.amount for item in transactions),
        "extra_refund": counts["refund"] > expected_refunds,
        "missing_refund": counts["refund"] < expected_refunds,
        "double_reversal": counts["chargeback"] + counts["refund"] > 1,
    }
    return next((kind for kind, applies in checks.items() if applies), None)


def record_chargeback(database: Database, payment_id: str) -> bool:
    """Returns False if a webhook, a refund or another run got there first."""
    with database.transaction() as conn:
        payment = store.find(conn, payment_id, lock=True)
        if payment is None or payment.status != "succeeded":
            return False
        return ledger.reverse(conn, payment, "chargeback")
