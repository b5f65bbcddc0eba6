"""The append-only, double-entry ledger. Write to it inside a database transaction."""

from conduit.db.database import Connection, advisory_lock, search_value
from conduit.payments import balances
from conduit.payments.models import (
    ConflictError,
    Entry,
    Payment,
    Payout,
    TransactionType,
)

PROVIDER = "system:provider"
FEES = "system:fees"
PAYOUTS = "system:payouts"


class InsufficientFundsError(Exception):
    """A payout exceeds its account's balance."""


def record_payment(conn: Connection, payment: Payment, fee_bps: int) -> None:
    # This rounds half a cent up. round() would go to the nearest even number.
    fee = (payment.amount * fee_bps + 5_000) // 10_000
    amounts = {
        PROVIDER: -payment.amount,
        payment.payee: payment.amount - fee,
        FEES: fee,
    }
    if _insert_transaction(conn, "payment", payment.id):
        _insert_entries(conn, "payment", payment.id, amounts)


def record_payout(conn: Connection, payout: Payout) -> bool:
    """Returns False if the payout was already recorded."""
    amounts = {payout.account: -payout.amount, PAYOUTS: payout.amount}
    if not _insert_transaction(conn, "payout", payout.id):
        if _amounts(conn, "payout", payout.id) != amounts:
            raise ConflictError("was used for another payout")
        return False
    # Payouts from one account take turns, so two can't spend the same money. They
    # check the ledger itself, because the projection may be damaged.
    advisory_lock(conn, f"account {payout.account}")
    [row] = conn.execute(
        "SELECT coalesce(sum(amount), 0) AS sum FROM ledger.entries WHERE account = %s",
        (payout.account,),
    )
    if row["sum"] < payout.amount:
        raise InsufficientFundsError  # The rollback frees the payout's ID.
    _insert_entries(conn, "payout", payout.id, amounts)
    return True


def reverse(conn: Connection, payment: Payment, kind: TransactionType) -> bool:
    """Returns False if the payment was already reversed."""
    if not _insert_transaction(conn, kind, payment.id):
        return False
    # The fee isn't computed again, because the rate may have changed.
    original = _amounts(conn, "payment", payment.id)
    opposite = {account: -amount for account, amount in original.items()}
    _insert_entries(conn, kind, payment.id, opposite)
    return True


def is_charged_back(conn: Connection, payment: Payment) -> bool:
    return bool(_amounts(conn, "chargeback", payment.id))


def entries(conn: Connection, account: str) -> list[Entry]:
    rows = conn.execute(
        """
        SELECT type, reference, amount FROM ledger.entries
        WHERE account = %s ORDER BY id
        """,
        (search_value(account),),
    )
    return [Entry(**row) for row in rows]


def _amounts(conn: Connection, kind: TransactionType, reference: str) -> dict[str, int]:
    rows = conn.execute(
        "SELECT account, amount FROM ledger.entries WHERE type = %s AND reference = %s",
        (kind, reference),
    )
    return {row["account"]: row["amount"] for row in rows}


def _insert_transaction(
    conn: Connection, kind: TransactionType, reference: str
) -> bool:
    """Returns False for a duplicate, after waiting for a concurrent one to commit."""
    # A writer waits for a rebuild instead of failing, up to the statement timeout.
    conn.execute("SET LOCAL lock_timeout = 0")
    cursor = conn.execute(
        """
        INSERT INTO ledger.transactions (type, reference) VALUES (%s, %s)
        ON CONFLICT DO NOTHING
        """,
        (kind, reference),
    )
    return cursor.rowcount == 1


def _insert_entries(
    conn: Connection, kind: TransactionType, reference: str, amounts: dict[str, int]
) -> None:
    if sum(amounts.values()) != 0:
        raise ValueError(f"the entries of {kind} {reference} don't sum to zero")
    conn.cursor().executemany(
        """
        INSERT INTO ledger.entries (type, reference, account, amount)
        VALUES (%s, %s, %s, %s)
        """,
        [(kind, reference, account, amount) for account, amount in amounts.items()],
    )
    balances.add(conn, amounts)
