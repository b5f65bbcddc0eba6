"""The data that the service works with."""

from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal

TipStatus = Literal["pending", "succeeded", "failed", "refunding", "refunded"]


@dataclass(frozen=True)
class User:
    id: str
    username: str
    email: str
    password_hash: str = field(repr=False)
    bio: str | None = None
    image: str | None = None
    write_count: int = 0


@dataclass(frozen=True)
class Profile:
    """The public part of an account."""

    user_id: str
    username: str
    bio: str | None
    image: str | None
    following: bool


@dataclass(frozen=True)
class Draft:
    """The parts of an article that its author chooses."""

    title: str
    description: str
    body: str
    language: str
    tags: list[str]


@dataclass(frozen=True)
class Article(Draft):
    id: int
    slug: str
    created_at: datetime
    updated_at: datetime
    favorited: bool
    favorites_count: int
    comments_count: int
    author: Profile


@dataclass(frozen=True)
class Comment:
    id: int
    body: str
    created_at: datetime
    author: Profile


@dataclass(frozen=True)
class Notification:
    comment_id: int
    idempotency_key: str
    attempts: int
    trace_headers: dict[str, str]
    email: str
    slug: str
    body: str


@dataclass(frozen=True)
class TipRequest:
    """What a retry has to repeat."""

    slug: str
    amount: int
    payment_method: str


@dataclass(frozen=True)
class Tip:
    id: str
    request: TipRequest
    status: TipStatus
    current_slug: str | None  # None once the article has been deleted.
