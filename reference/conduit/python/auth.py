"""Authentication: finds out which user sent a request."""

from __future__ import annotations

import time

import tokens
from app import App
from user_store import User
from validation import parse_id
from web import ApiError, Request


def issue_token(app: App, user: User) -> str:
    # The subject is the ID, because everything else about a user can change.
    expires_at = int(time.time()) + app.config.token_ttl_seconds
    return tokens.create(str(user.id), expires_at, app.config.token_secret)


def read_token(request: Request) -> str:
    scheme, _, token = request.headers.get("Authorization", "").partition(" ")
    if scheme != "Token":
        raise ApiError(401, {"token": "is missing"})
    return token


def require_user(app: App, request: Request) -> User:
    subject = tokens.verify(read_token(request), app.config.token_secret)
    user_id = parse_id(subject) if subject else None
    user = app.users.find(user_id) if user_id else None
    if user is None:
        raise ApiError(401, {"token": "is invalid"})
    return user


def optional_user_id(app: App, request: Request) -> int | None:
    """Allows anonymous requests, but still rejects an invalid token."""
    if "Authorization" not in request.headers:
        return None
    return require_user(app, request).id
