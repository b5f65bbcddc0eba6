from __future__ import annotations

from collections.abc import Callable
from enum import Enum, auto
from typing import NamedTuple


class Level(Enum):
    READ_COMMITTED = auto()
    SNAPSHOT = auto()
    SERIALIZABLE = auto()


class WouldBlock(Exception):
    """The row is locked. A real database would wait for the other transaction to end."""


class Conflict(Exception):
    """A serialization failure. The application has to retry the whole transaction."""


class Version(NamedTuple):
    commit: int
    value: int | None  # None if the row was deleted.


class Database:
    def __init__(self) -> None:
        self.versions: dict[str, list[Version]] = {}  # Committed versions, oldest first.
        self.locked: set[str] = set()
        self.last_commit = 0

    def begin(self, level: Level) -> Transaction:
        return Transaction(self, level)


class Transaction:
    def __init__(self, db: Database, level: Level) -> None:
        self.db = db
        self.level = level
        # Old versions are kept, so a commit number is enough to identify a snapshot.
        self.snapshot = db.last_commit
        self.writes: dict[str, int | None] = {}  # Private until the commit.
        self.read_keys: set[str] = set()
        self.predicates: list[Callable[[int], bool]] = []

    def get(self, key: str) -> int | None:
        """Returns the row's value, or `None` if there is no such row."""
        self.read_keys.add(key)
        return self._visible(key)

    def scan(self, predicate: Callable[[int], bool]) -> dict[str, int]:
        """Returns the rows whose values match."""
        rows = {}
        for key in [*self.db.versions, *self.writes]:
            value = self._visible(key)
            if value is not None and predicate(value):
                rows[key] = value

        # Keep the predicate too, because a row that only matches later has no key to record yet.
        self.read_keys.update(rows)
        self.predicates.append(predicate)
        return rows

    def put(self, key: str, value: int) -> None:
        self._write(key, value)

    def delete(self, key: str) -> None:
        self._write(key, None)

    def commit(self) -> None:
        """Commits the last write to each key. If it raises `Conflict`, it acts as an abort."""
        self._unlock()

        # Validating the reads prevents write skew. A read-only transaction needs no validation,
        # because it can be serialized at the moment of its snapshot.
        if self.level is Level.SERIALIZABLE and self.writes and self._has_stale_reads():
            raise Conflict

        # The writes share one commit number, so a snapshot sees all of them or none.
        self.db.last_commit += 1
        for key, value in self.writes.items():
            self.db.versions.setdefault(key, []).append(Version(self.db.last_commit, value))

    def abort(self) -> None:
        self._unlock()

    def _unlock(self) -> None:
        self.db.locked.difference_update(self.writes)

    def _visible(self, key: str) -> int | None:
        if key in self.writes:
            return self.writes[key]

        for version in reversed(self.db.versions.get(key, [])):
            if self.level is Level.READ_COMMITTED or version.commit <= self.snapshot:
                return version.value
        return None

    def _newer_values(self, key: str) -> list[int | None]:
        return [value for commit, value in self.db.versions.get(key, []) if commit > self.snapshot]

    def _write(self, key: str, value: int | None) -> None:
        if key in self.db.locked and key not in self.writes:
            raise WouldBlock

        # First updater wins: overwriting a version that the snapshot can't see would lose it.
        if self.level is not Level.READ_COMMITTED and self._newer_values(key):
            raise Conflict

        self.db.locked.add(key)
        self.writes[key] = value

    def _has_stale_reads(self) -> bool:
        for key in self.db.versions:
            for value in self._newer_values(key):
                if key in self.read_keys:
                    return True
                # A phantom: one of the scans would have returned this row.
                if value is not None and any(matches(value) for matches in self.predicates):
                    return True
        return False
