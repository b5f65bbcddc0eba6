"""Sends reads to the standby, unless it lacks some of the reader's own writes.

Every write increments a counter in its user's row, and authentication reads that row
from the primary. A standby whose counter is as high has replayed all those writes.
Unlike a WAL position that is saved after the commit, the counter commits with the
write, so no crash can separate them. The cost is that one user's writes take turns.
"""

import logging
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TypeVar

import psycopg

from conduit.config import StandbyConfig
from conduit.db import users
from conduit.db.database import Connection, Database
from conduit.models import User

logger = logging.getLogger(__name__)

T = TypeVar("T")


class Router:
    def __init__(self, primary: Database, config: StandbyConfig) -> None:
        self._primary = primary
        self._standby = (
            Database(config.url, config.pool_size, config.timeout)
            if config.url
            else None
        )
        self._cooldown = config.cooldown
        self._retry_at = time.monotonic()

    @contextmanager
    def write(self, user: User) -> Iterator[Connection]:
        """Runs a transaction on the primary, with the user's row locked."""
        with self._primary.transaction() as conn:
            # Always locking the user before any article prevents deadlocks.
            users.count_write(conn, user.id)
            yield conn

    def read(self, viewer: User | None, query: Callable[[Connection], T]) -> T:
        """Takes a function, because a `with` block couldn't be run a second time."""
        if self._standby and time.monotonic() >= self._retry_at:
            try:
                with self._standby.connection() as conn:
                    if viewer is None or users.has_writes_of(conn, viewer):
                        return query(conn)
            except psycopg.Error as error:
                logger.warning("can't use the standby: %s", error)
                # Otherwise, every read would wait for a standby that is down.
                self._retry_at = time.monotonic() + self._cooldown
        with self._primary.connection() as conn:
            return query(conn)
