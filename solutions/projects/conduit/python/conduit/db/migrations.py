"""Brings the schema up to date at startup."""

import logging
import time
from pathlib import Path

import psycopg
from psycopg.errors import DeadlockDetected, LockNotAvailable
from psycopg.rows import dict_row

from conduit.config import ConfigError, Role
from conduit.db.database import Connection, advisory_lock

logger = logging.getLogger(__name__)

MIGRATIONS = Path(__file__).parents[2] / "migrations"


def migrate(role: Role, url: str, lock_timeout: float) -> None:
    directory = MIGRATIONS / "payments" if role is Role.PAYMENTS else MIGRATIONS
    try:
        conn = psycopg.connect(url, autocommit=True, row_factory=dict_row)
    except psycopg.OperationalError as error:
        raise ConfigError(f"DATABASE_URL can't be used: {error}") from error
    with conn:
        # While a migration waits for a table lock, later queries queue up behind it.
        # So it gives up early, lets those queries through, and tries again.
        setting = f"{round(lock_timeout * 1000)}ms"
        conn.execute("SELECT set_config('lock_timeout', %s, false)", (setting,))
        while True:
            try:
                apply_new(conn, directory)
                return
            except (LockNotAvailable, DeadlockDetected) as error:
                logger.warning("the migration will be retried: %s", error)
                time.sleep(lock_timeout)


def apply_new(conn: Connection, directory: Path) -> None:
    # Schema changes are transactional, so a crash can't leave a migration half done.
    with conn.transaction():
        # Replicas that start together take turns. The lock comes first, because
        # even CREATE TABLE IF NOT EXISTS can lose a race.
        advisory_lock(conn, "migrations")
        conn.execute("CREATE TABLE IF NOT EXISTS migrations (name text PRIMARY KEY)")
        applied = {row["name"] for row in conn.execute("SELECT name FROM migrations")}
        for path in sorted(directory.glob("[0-9]*.sql")):
            if path.name not in applied:
                conn.execute(path.read_text(encoding="utf-8"))
                conn.execute("INSERT INTO migrations (name) VALUES (%s)", (path.name,))
