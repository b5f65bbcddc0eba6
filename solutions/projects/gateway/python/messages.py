"""Requests, rejections and headers."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from email.message import Message

from tracing import Trace

HOP_BY_HOP = {
    "connection",
    "keep-alive",
    "proxy-connection",
    "te",
    "transfer-encoding",
    "upgrade",
}


@dataclass
class Request:
    """What the gateway sends to a backend."""

    method: str
    target: str
    headers: Message
    body: Iterable[bytes]
    trace: Trace
    user: str | None = None


class Rejection(Exception):
    """The gateway responds without calling a backend."""

    def __init__(self, status: int, *headers: tuple[str, str]) -> None:
        self.status = status
        self.headers = headers


def end_to_end(headers: Message) -> Message:
    """Returns a copy without the hop-by-hop headers."""
    listed = ",".join(headers.get_all("Connection", [])).split(",")
    removed = HOP_BY_HOP | {name.strip().lower() for name in listed}
    # Without its length, a body would be taken for the next message.
    removed.discard("content-length")
    kept = Message()
    for name, value in headers.items():
        if name.lower() not in removed:
            kept[name] = value  # This appends, so repeated headers are kept.
    return kept
