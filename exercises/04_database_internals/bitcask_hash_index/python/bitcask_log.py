"""The record format, and a fake file that can lose power."""

from __future__ import annotations

import struct
import zlib
from typing import NamedTuple

HEADER = struct.Struct("<IIi")  # The checksum, key length and value length (-1 for a tombstone).


class Record(NamedTuple):
    key: bytes
    value: bytes | None  # None in a tombstone.
    size: int  # The length of the whole record.


def encode(key: bytes, value: bytes | None) -> bytes:
    """Returns a record: the header, the key and then the value. `None` makes it a tombstone."""
    body = struct.pack("<Ii", len(key), -1 if value is None else len(value)) + key + (value or b"")
    return struct.pack("<I", zlib.crc32(body)) + body


def decode(data: bytes, offset: int = 0) -> Record | None:
    """Returns the record at `offset`, or `None` if it is missing, incomplete or damaged."""
    key_start = offset + HEADER.size
    if key_start > len(data):
        return None
    checksum, key_length, value_length = HEADER.unpack_from(data, offset)
    value_start = key_start + key_length
    end = value_start + max(value_length, 0)
    if end > len(data) or zlib.crc32(data[offset + 4 : end]) != checksum:
        return None
    value = None if value_length < 0 else data[value_start:end]
    return Record(data[key_start:value_start], value, end - offset)


class LogFile:
    """Stands in for `open(path, "a+b")`. Only the tests may use its attributes."""

    def __init__(self, contents: bytes = b"") -> None:
        self.buffer = b""  # Lost if the process dies.
        self.page_cache = contents  # Lost if the power fails.
        self.disk = contents
        self.calls: list[tuple[str, int]] = []  # Each method's name, and the bytes it covered.
        self.failing: str | None = None  # The next call of this method raises OSError.

    def write(self, data: bytes) -> None:
        """Appends to Python's buffer."""
        self._record("write", len(data))
        self.buffer += data

    def flush(self) -> None:
        """Hands the buffer to the operating system. The methods below see only flushed data."""
        self._record("flush")
        self.page_cache += self.buffer
        self.buffer = b""

    def fsync(self) -> None:
        """Like `os.fsync`, waits until the data is on disk."""
        self._record("fsync")
        self.disk = self.page_cache

    def size(self) -> int:
        return len(self.page_cache)

    def read_at(self, offset: int, length: int) -> bytes:
        """Like `os.pread`, returns up to `length` bytes."""
        self._record("read_at", length)
        return self.page_cache[offset : offset + length]

    def truncate(self, size: int) -> None:
        """Removes everything after the first `size` bytes."""
        self._record("truncate")
        self.page_cache = self.page_cache[:size]

    def _record(self, method: str, length: int = 0) -> None:
        self.calls.append((method, length))
        if self.failing == method:
            self.failing = None
            raise OSError(f"{method} failed")

    def __repr__(self) -> str:
        return (
            f"LogFile(buffer={self.buffer!r}, page_cache={self.page_cache!r}, disk={self.disk!r})"
        )
