"""The SQLite connection, transactions and migrations."""

import sqlite3
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta, timezone
from pathlib import Path

from config import ConfigError

MIGRATIONS = Path(__file__).parent / "migrations"
UTC = timezone(timedelta(0))  # datetime.UTC would need Python 3.11.


class Database:
    def __init__(self, directory: Path) -> None:
        # All threads share one connection, so they have to take turns.
        self.lock = threading.Lock()
        try:
            directory.mkdir(parents=True, exist_ok=True)
            self.connection = connect(directory / "conduit.db")
        except (OSError, sqlite3.Error) as error:
            raise ConfigError(
                f"DATA_DIR ({directory}) can't be used: {error}"
            ) from error
        migrate(self.connection)

    @contextmanager
    def transaction(self) -> Iterator[sqlite3.Connection]:
        """Commits when the `with` block ends, or rolls back if it raises."""
        with self.lock, self.connection:
            self.connection.execute("BEGIN")
            yield self.connection


def connect(path: Path) -> sqlite3.Connection:
    # isolation_level=None keeps Python from starting transactions on its own.
    connection = sqlite3.connect(path, isolation_level=None, check_same_thread=False)
    connection.row_factory = sqlite3.Row
    # With a write-ahead log (WAL), a commit only has to append to one file.
    connection.execute("PRAGMA journal_mode = WAL")
    # SQLite ignores foreign keys unless each connection turns them on.
    connection.execute("PRAGMA foreign_keys = ON")
    return connection


def migrate(connection: sqlite3.Connection) -> None:
    """Runs new migrations. SQLite's user_version records the last one that ran."""
    applied = connection.execute("PRAGMA user_version").fetchone()[0]
    for path in sorted(MIGRATIONS.glob("*.sql")):
        version = int(path.name.partition("_")[0])
        if version > applied:
            script = path.read_text(encoding="utf-8")
            # The transaction keeps a crash from leaving a migration half done.
            connection.executescript(
                f"BEGIN; {script} PRAGMA user_version = {version}; COMMIT;"
            )


def now() -> str:
    """Returns the time in RFC 3339 format, because SQLite has no timestamp type."""
    return datetime.now(UTC).isoformat(timespec="microseconds")
