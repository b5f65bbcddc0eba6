"""The projection of the ledger that holds each account's balance.

It is updated in the same transaction as the ledger, so it never lags and needs no
checkpoint. The cost is that all payments contend for the system accounts' rows.
"""

from conduit.db.database import Connection, search_value


def get(conn: Connection, account: str) -> int:
    row = conn.execute(
        "SELECT balance FROM projections.balances WHERE account = %s",
        (search_value(account),),
    ).fetchone()
    return int(row["balance"]) if row else 0


def add(conn: Connection, amounts: dict[str, int]) -> None:
    conn.cursor().executemany(
        """
        INSERT INTO projections.balances (account, balance) VALUES (%s, %s)
        ON CONFLICT (account)
        DO UPDATE SET balance = balances.balance + excluded.balance
        """,
        sorted(amounts.items()),  # Locking rows in one order prevents deadlocks.
    )


def rebuild(conn: Connection) -> None:
    """Call this in a transaction. Readers see the old balances until it commits."""
    # A writer either commits before this lock is granted and is part of the sum, or
    # waits in `add` with entries that the sum can't see yet.
    conn.execute("SET LOCAL lock_timeout = 0")
    conn.execute("LOCK TABLE projections.balances IN EXCLUSIVE MODE")
    conn.execute("DELETE FROM projections.balances")
    conn.execute(
        """
        INSERT INTO projections.balances (account, balance)
        SELECT account, sum(amount) FROM ledger.entries GROUP BY account
        """
    )
