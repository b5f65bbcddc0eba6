"""Writes a response to a connection."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import BinaryIO

from connection import BLOCK_SIZE, Connection

REASONS = {
    200: "OK",
    304: "Not Modified",
    400: "Bad Request",
    404: "Not Found",
    405: "Method Not Allowed",
    408: "Request Timeout",
    413: "Content Too Large",
    414: "URI Too Long",
    431: "Request Header Fields Too Large",
    505: "HTTP Version Not Supported",
}


class HttpError(Exception):
    """Rejects a request with an error status, and ends its connection."""

    def __init__(self, status: int) -> None:
        super().__init__(status)
        self.status = status


@dataclass
class FileBody:
    file: BinaryIO
    size: int

    def __len__(self) -> int:
        return self.size


@dataclass
class Response:
    status: int
    headers: dict[str, str] = field(default_factory=dict)
    body: bytes | FileBody = b""

    def close(self) -> None:
        if isinstance(self.body, FileBody):
            self.body.file.close()


def write_response(
    connection: Connection,
    response: Response,
    keep_alive: bool,
    head_only: bool = False,
) -> None:
    lines = [f"HTTP/1.1 {response.status} {REASONS[response.status]}"]
    lines += [f"{name}: {value}" for name, value in response.headers.items()]
    if response.status != 304:
        lines.append(f"Content-Length: {len(response.body)}")
    if not keep_alive:
        lines.append("Connection: close")
    head = ("\r\n".join(lines) + "\r\n\r\n").encode("latin-1")
    if head_only:
        connection.write(head)
    elif isinstance(response.body, FileBody):
        connection.write(head)
        write_file(connection, response.body)
    else:
        connection.write(head + response.body)


def write_file(connection: Connection, body: FileBody) -> None:
    """Sends exactly the declared size, even if the file has grown since."""
    left = body.size
    while left > 0:
        block = body.file.read(min(left, BLOCK_SIZE))
        if not block:
            # Only closing the connection tells the client that bytes are missing.
            raise EOFError("the file has shrunk")
        connection.write(block)
        left -= len(block)
