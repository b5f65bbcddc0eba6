"""The pool of PostgreSQL connections, transactions and locks."""

import atexit
from collections.abc import Iterator
from contextlib import contextmanager

import psycopg
from psycopg.rows import DictRow, dict_row
from psycopg_pool import ConnectionPool

Connection = psycopg.Connection[DictRow]
Row = DictRow


class Database:
    def __init__(self, url: str, pool_size: int, timeout: float) -> None:
        self._pool: ConnectionPool[Connection] = ConnectionPool(
            url,
            kwargs={
                "autocommit": True,  # Otherwise, every read starts a transaction.
                "row_factory": dict_row,
                "connect_timeout": 5,
                "gssencmode": "disable",  # Kerberos isn't safe after a fork on macOS.
            },
            min_size=1,
            max_size=pool_size,
            timeout=timeout,
            # By default, the pool backs off for minutes, which delays the recovery.
            # Once it has given up, the next request makes it try again.
            reconnect_timeout=3,
            open=True,
        )
        atexit.register(self._pool.close)

    @contextmanager
    def connection(self) -> Iterator[Connection]:
        """Borrows a connection. Taking a second one meanwhile can deadlock the pool."""
        with self._pool.connection() as conn:
            yield conn

    @contextmanager
    def transaction(self) -> Iterator[Connection]:
        """Commits when the `with` block ends, or rolls back if it raises."""
        with self.connection() as conn, conn.transaction():
            yield conn


def advisory_lock(conn: Connection, name: str) -> None:
    """Locks something that has no row yet, until the transaction ends.

    The name is case-insensitive. Names with the same hash only wait for each other.
    """
    conn.execute(
        "SELECT pg_advisory_xact_lock(hashtextextended(lower(%s), 0))", (name,)
    )


def search_value(text: str) -> str | None:
    """PostgreSQL rejects text with NUL in it. NULL just matches nothing."""
    return None if "\0" in text else text
