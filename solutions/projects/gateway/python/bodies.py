"""Reads and writes HTTP bodies one block at a time."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from email.message import Message
from http.client import HTTPException, HTTPResponse
from io import BufferedIOBase

BLOCK_BYTES = 65536


class IncompleteBody(Exception):
    """The sender disconnected, or sent a malformed body."""


def request_body(headers: Message, reader: BufferedIOBase) -> Iterator[bytes]:
    """Yields the data that a client sends, without the chunked encoding."""
    try:
        if "Transfer-Encoding" not in headers:
            yield from read_exactly(reader, int(headers.get("Content-Length", "0")))
            return
        while size := int(read_line(reader, rb"([0-9a-fA-F]+)(?:[ \t]*;.*)?"), 16):
            yield from read_exactly(reader, size)
            read_line(reader, rb"()")
        while read_line(reader, rb"(.*)"):
            pass  # Trailers are discarded.
    except OSError as error:
        raise IncompleteBody from error


def response_body(response: HTTPResponse) -> Iterator[bytes]:
    """Yields the data that a backend sends, without the chunked encoding."""
    try:
        while response.length != 0 and (block := response.read1(BLOCK_BYTES)):
            yield block
    except (OSError, HTTPException) as error:
        raise IncompleteBody from error
    if response.length:
        raise IncompleteBody


def chunked(blocks: Iterable[bytes]) -> Iterator[bytes]:
    """Applies chunked encoding to blocks that aren't empty."""
    for block in blocks:
        yield b"%x\r\n%b\r\n" % (len(block), block)
    yield b"0\r\n\r\n"


def read_exactly(reader: BufferedIOBase, size: int) -> Iterator[bytes]:
    while size > 0:
        block = reader.read1(min(size, BLOCK_BYTES))
        if not block:
            raise IncompleteBody
        size -= len(block)
        yield block


def read_line(reader: BufferedIOBase, pattern: bytes) -> bytes:
    """Reads a line that must match `pattern`, and returns the first group."""
    match = re.fullmatch(pattern + rb"\r\n", reader.readline(BLOCK_BYTES))
    if not match:
        raise IncompleteBody
    return match[1]
