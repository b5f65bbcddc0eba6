"""RESP, the Redis protocol: parsing commands and encoding replies."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Union

MAX_LINE = 64 * 1024
MAX_BULK = 512 * 1024 * 1024
INT64 = range(-(2**63), 2**63)
# int() alone would also accept "+1", "01", " 1" and "1_000".
INTEGER = re.compile(rb"0|-?[1-9][0-9]{0,18}")


class ProtocolError(ValueError):
    """The input isn't RESP, so there is no telling where the next command starts."""


class CommandError(Exception):
    """An error reply. The message starts with the error code."""


# A str is a simple string, and bytes are a bulk string.
Reply = Union[
    int, str, bytes, CommandError, Sequence["Reply"], dict[bytes, "Reply"], None
]


def parse_int(text: bytes) -> int | None:
    """Parses a signed 64-bit integer in its shortest form."""
    if INTEGER.fullmatch(text) and (number := int(text)) in INT64:
        return number
    return None


class Parser:
    """Splits a byte stream into commands, however the stream is chunked.

    It remembers its place in a command, so that no element is parsed twice.
    """

    def __init__(self) -> None:
        self.buffer = bytearray()
        self._args: list[bytes] = []
        self._count = 0  # The elements in the current array, or 0 between commands.
        self._length: int | None = None  # The length of the bulk string that is next.

    def feed(self, data: bytes) -> None:
        self.buffer += data

    def next_command(self) -> list[bytes] | None:
        """Returns the next command, which may be empty, or None if it is incomplete."""
        if not self._count:
            line = self._line()
            if line is None:
                return None
            if not line.startswith(b"*"):
                return [word for word in line.split(b" ") if word]
            count = parse_int(line[1:])
            if count is None:
                raise ProtocolError("invalid array length")
            self._count = count
        while len(self._args) < self._count:
            arg = self._bulk()
            if arg is None:
                return None
            self._args.append(arg)
        args, self._args, self._count = self._args, [], 0
        return args

    def _line(self) -> bytes | None:
        end = self.buffer.find(b"\n", 0, MAX_LINE)
        if end < 0:
            if len(self.buffer) >= MAX_LINE:
                raise ProtocolError("line too long")
            return None
        line = bytes(self.buffer[:end])
        del self.buffer[: end + 1]  # A bytearray does this without moving the rest.
        return line.removesuffix(b"\r")

    def _bulk(self) -> bytes | None:
        if self._length is None:
            line = self._line()
            if line is None:
                return None
            if not line.startswith(b"$"):
                raise ProtocolError("expected '$'")
            self._length = parse_int(line[1:])
            if self._length is None or not 0 <= self._length <= MAX_BULK:
                raise ProtocolError("invalid bulk length")
        length = self._length
        if len(self.buffer) < length + 2:
            return None
        if not self.buffer.startswith(b"\r\n", length):
            raise ProtocolError("expected CRLF after a bulk string")
        data = bytes(self.buffer[:length])
        del self.buffer[: length + 2]
        self._length = None
        return data


def encode(reply: Reply, version: int = 2) -> bytes:
    if reply is None:
        return b"_\r\n" if version == 3 else b"$-1\r\n"
    if isinstance(reply, bytes):
        return b"$%d\r\n%b\r\n" % (len(reply), reply)
    if isinstance(reply, str):
        return f"+{reply}\r\n".encode()
    if isinstance(reply, int):
        return b":%d\r\n" % reply
    if isinstance(reply, CommandError):
        return f"-{reply}\r\n".encode()
    if isinstance(reply, dict):
        header = (
            b"%%%d\r\n" % len(reply) if version == 3 else b"*%d\r\n" % (2 * len(reply))
        )
        return header + b"".join(
            encode(name) + encode(value, version) for name, value in reply.items()
        )
    return b"*%d\r\n" % len(reply) + b"".join(encode(item, version) for item in reply)
