"""Bitcask: a key-value store with a hash index

Bitcask, a storage engine used by Riak, serves each `get` with one disk read and each `put` with one
append. Values stay in a log file, and an in-memory hash table records where each one is. A crash
loses that index, but the log contains everything needed to rebuild it.

Implement `Bitcask` on a single log. Read `bitcask_log.py` first: it has the file's methods, and
`encode` and `decode` for the records. Keys and values are arbitrary bytes, and may be empty.

1. `get` returns the key's latest value, or `None` if the key doesn't exist.
2. `get` fetches the value from the log every time, with one read of at most its record. For a
   missing key, it reads nothing.
3. `put` and `delete` each append one record. For `delete`, that record is a tombstone.
4. Both return only once their record is durable, at the cost of one `fsync`.
5. `delete` returns whether the key existed, and writes nothing if it didn't.
6. The constructor recovers every change from the log, without rewriting any record.
7. A crash can leave the last record incomplete or damaged. The constructor truncates that record.
8. An `OSError` propagates to the caller, who reopens the store before writing again.
9. After a failed `put` or `delete`, `get` returns the same results as before.

Example: `put(b"a", b"1")`, `put(b"a", b"2")` and `delete(b"b")` leave two records of 14 bytes in
the log. The index maps `b"a"` to the second one, whose value is at byte 27.

How it's tested: the tests check the file's contents, reads and syncs after each operation, in
examples and in random sequences with power failures. They also tear the last record at every byte,
and make each kind of file operation fail.
"""

from __future__ import annotations

from bitcask_log import LogFile, decode, encode  # noqa: F401


class Bitcask:
    def __init__(self, log: LogFile) -> None:
        raise NotImplementedError("step 1: replay the log to build the index")

    def get(self, key: bytes) -> bytes | None:
        raise NotImplementedError("step 2: look up the location, and read the value")

    def put(self, key: bytes, value: bytes) -> None:
        raise NotImplementedError("step 3: append a record durably, and update the index")

    def delete(self, key: bytes) -> bool:
        raise NotImplementedError("step 4: append a tombstone if the key exists")
