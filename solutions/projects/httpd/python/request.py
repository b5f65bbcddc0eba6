"""Reads a request from a connection (RFC 9112)."""

from __future__ import annotations

import re
import socket
from dataclasses import dataclass

from config import Config
from connection import Connection, LineTooLong
from response import HttpError

MAX_HEAD_BYTES = 8192

TOKEN = r"[-!#$%&'*+.^_`|~0-9A-Za-z]+"
REQUEST_LINE = re.compile(rf"({TOKEN}) (/[^\x00-\x20\x7f]*) HTTP/([0-9]\.[0-9])")
HEADER_LINE = re.compile(rf"({TOKEN}):(.*)")

# Each lowercase name maps to its values, in the order in which they arrived.
Headers = dict[str, list[str]]


@dataclass
class Request:
    method: str
    path: str  # without the query string, and still percent-encoded
    version: str
    headers: Headers
    body: bytes = b""

    def header(self, name: str) -> str | None:
        values = self.headers.get(name.lower())
        return None if values is None else ", ".join(values)

    def header_list(self, name: str) -> list[str]:
        """Returns the items of a header whose value is a comma-separated list."""
        return [item.strip(" \t") for item in (self.header(name) or "").split(",")]

    def keep_alive(self) -> bool:
        options = [option.lower() for option in self.header_list("Connection")]
        return self.version != "1.0" and "close" not in options


def read_request(connection: Connection, config: Config) -> Request:
    connection.set_read_deadline(config.idle_timeout)
    wait_for_request(connection)
    connection.set_read_deadline(config.request_timeout)
    try:
        request = read_head(connection)
        request.body = read_body(connection, request, config.max_body_bytes)
    except socket.timeout:
        raise HttpError(408) from None
    return request


def wait_for_request(connection: Connection) -> None:
    """Waits for a request's first byte, and skips one empty line before it."""
    if connection.peek() == b"\r":
        read_crlf(connection)
        connection.peek()


def read_head(connection: Connection) -> Request:
    line = read_line(connection, MAX_HEAD_BYTES, too_long=414)
    method, path, version = parse_request_line(line)
    headers = read_headers(connection, MAX_HEAD_BYTES - len(line) - 2)
    hosts = headers.get("host", [])
    if len(hosts) > 1 or (not hosts and version != "1.0"):
        raise HttpError(400)
    return Request(method, path, version, headers)


def parse_request_line(line: str) -> tuple[str, str, str]:
    match = REQUEST_LINE.fullmatch(line)
    if not match:
        raise HttpError(400)
    method, target, version = match.groups()
    if not version.startswith("1."):
        raise HttpError(505)
    return method, target.partition("?")[0], version


def read_headers(connection: Connection, limit: int) -> Headers:
    """Reads headers or trailers, and the empty line after them."""
    headers: Headers = {}
    while line := read_line(connection, limit, too_long=431):
        limit -= len(line) + 2
        match = HEADER_LINE.fullmatch(line)
        if not match:
            raise HttpError(400)
        name, value = match.groups()
        headers.setdefault(name.lower(), []).append(value.strip(" \t"))
    return headers


def read_body(connection: Connection, request: Request, limit: int) -> bytes:
    length = body_length(request)
    if length is not None and length > limit:
        raise HttpError(413)
    expect = request.header("Expect") or ""
    if expect.lower() == "100-continue" and request.version != "1.0":
        connection.write(b"HTTP/1.1 100 Continue\r\n\r\n")
    if length is None:
        return read_chunks(connection, limit)
    return connection.read_exactly(length)


def body_length(request: Request) -> int | None:
    """Returns the size of the body, or None if it is chunked."""
    # A repeated header's values are joined with commas, so they are invalid here.
    encoding = request.header("Transfer-Encoding")
    length = request.header("Content-Length")
    if encoding is not None:
        if encoding.lower() != "chunked":
            raise HttpError(400)
        if length is not None or request.version == "1.0":
            raise HttpError(400)
        return None
    if length is None:
        return 0
    if not re.fullmatch("[0-9]+", length):
        raise HttpError(400)
    # int() raises an error for thousands of digits, even if they are zeros.
    digits = length.lstrip("0") or "0"
    if len(digits) > 19:
        raise HttpError(413)
    return int(digits)


def read_chunks(connection: Connection, limit: int) -> bytes:
    body = bytearray()
    while size := read_chunk_size(connection):
        if len(body) + size > limit:
            raise HttpError(413)
        body += connection.read_exactly(size)
        read_crlf(connection)
    read_headers(connection, MAX_HEAD_BYTES)  # Discard the trailers.
    return bytes(body)


def read_chunk_size(connection: Connection) -> int:
    line = read_line(connection, MAX_HEAD_BYTES, too_long=400)
    size, has_extension, _ = line.partition(";")
    if has_extension:
        # Spaces and tabs may precede an extension (RFC 9112, section 7.1.1).
        size = size.rstrip(" \t")
    if not re.fullmatch("[0-9A-Fa-f]+", size):
        raise HttpError(400)
    return int(size, 16)


def read_crlf(connection: Connection) -> None:
    if connection.read_exactly(1) != b"\r" or connection.read_exactly(1) != b"\n":
        raise HttpError(400)


def read_line(connection: Connection, limit: int, too_long: int) -> str:
    """Returns the next line without its CRLF. `too_long` is an error status."""
    try:
        line = connection.read_line(limit).removesuffix(b"\r\n")
    except LineTooLong:
        raise HttpError(too_long) from None
    # A proxy might end the line at one of these bytes.
    if b"\r" in line or b"\n" in line or b"\0" in line:
        raise HttpError(400)
    # Latin-1 maps each byte to one character, so it can't fail and is reversible.
    return line.decode("latin-1")
