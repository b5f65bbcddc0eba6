"""The requests, responses and errors that handlers work with."""

from __future__ import annotations

from dataclasses import dataclass, field
from email.message import Message
from typing import Any

Json = dict[str, Any]


@dataclass
class Request:
    method: str
    path: str
    query: dict[str, str]
    headers: Message
    body: bytes
    # The variable parts of the path, such as an article's slug.
    params: dict[str, str] = field(default_factory=dict)


@dataclass
class Response:
    status: int
    body: Json | None = None
    headers: dict[str, str] = field(default_factory=dict)


class ApiError(Exception):
    """Ends a request with an error response. `errors` maps keys to messages."""

    def __init__(self, status: int, errors: dict[str, str]) -> None:
        super().__init__(status, errors)
        messages = {key: [message] for key, message in errors.items()}
        self.response = Response(status, {"errors": messages})
