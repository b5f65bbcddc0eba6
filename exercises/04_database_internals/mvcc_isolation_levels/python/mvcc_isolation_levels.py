"""MVCC isolation levels: read committed to serializable

Two people book the last seat, or a report sums accounts while money is moving between them. The
isolation level determines what concurrent transactions see of each other. With multi-version
concurrency control (MVCC), a commit adds new versions of rows and keeps the old ones, so readers
never block.

Implement `Database` and `Transaction`. Calls from different transactions are interleaved, but they
arrive one at a time, and a transaction isn't used after it has ended. Every `put` and `delete` is a
write, even if it leaves the row as it was. A write is "newer" than a transaction if it was
committed after that transaction began.

1. A transaction sees its own writes, but never another one's uncommitted or aborted writes.
2. At `READ_COMMITTED`, each read sees what is committed at the time of the call.
3. At `SNAPSHOT` and `SERIALIZABLE`, each read sees what was committed when the transaction began.
4. Keeping a snapshot must not copy the table.
5. A write raises `WouldBlock` if another open transaction has written that key.
6. Otherwise, at `SNAPSHOT` and `SERIALIZABLE`, it raises `Conflict` if the key has a newer write.
7. A rejected write changes nothing, and the transaction stays open.
8. At `SERIALIZABLE`, `commit` raises `Conflict` if there is a newer write to a key that the
   transaction passed to `get` or found with `scan`.
9. So does a newer write whose value matches the predicate of any of its scans (a phantom), even if
   a later commit has replaced that value.
10. Rules 8 and 9 don't apply to a transaction that wrote nothing.

Example (write skew): "ann" and "bob" are both 1, which means on call. T1 and T2 each read both
rows. T1 puts 0 in "ann", T2 puts 0 in "bob", and T1 commits. At `SNAPSHOT`, T2 commits too, and
nobody is on call. At `SERIALIZABLE`, T2's commit raises `Conflict`.

How it's tested: the tests run a script for each anomaly at each level, and then random histories.
Every result must match a model that copies the whole table, so a level also fails if it prevents
more than its rules say. One test measures the memory that snapshots use.
"""

from __future__ import annotations

from collections.abc import Callable
from enum import Enum, auto


class Level(Enum):
    READ_COMMITTED = auto()
    SNAPSHOT = auto()
    SERIALIZABLE = auto()


class WouldBlock(Exception):
    """The row is locked. A real database would wait for the other transaction to end."""


class Conflict(Exception):
    """A serialization failure. The application has to retry the whole transaction."""


class Database:
    def __init__(self) -> None:
        raise NotImplementedError(
            "step 1: store the row versions, the row locks and a commit counter"
        )

    def begin(self, level: Level) -> Transaction:
        return Transaction(self, level)


class Transaction:
    def __init__(self, db: Database, level: Level) -> None:
        raise NotImplementedError("step 2: take a snapshot, and prepare to track reads and writes")

    def get(self, key: str) -> int | None:
        """Returns the row's value, or `None` if there is no such row."""
        raise NotImplementedError("step 3: find the visible version")

    def scan(self, predicate: Callable[[int], bool]) -> dict[str, int]:
        """Returns the rows whose values match."""
        raise NotImplementedError("step 4: filter the visible version of every row")

    def put(self, key: str, value: int) -> None:
        raise NotImplementedError("step 5: check for other writers, and record the write")

    def delete(self, key: str) -> None:
        raise NotImplementedError("step 6: write a version that has no value")

    def commit(self) -> None:
        """Commits the last write to each key. If it raises `Conflict`, it acts as an abort."""
        raise NotImplementedError("step 7: validate the reads, and publish the writes")

    def abort(self) -> None:
        raise NotImplementedError("step 8: end the transaction without a trace")
