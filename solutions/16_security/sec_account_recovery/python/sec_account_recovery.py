from __future__ import annotations

import hashlib
import secrets

from account_backend import Backend, Reset

RESET_URL = "https://shop.example/reset?token="
SENT = "If that address has an account, we have sent it a link."
MAX_EMAILS = 3
LIFETIME = 3600


class InvalidToken(Exception):
    """The token can't be used. No password, session or valid token has been changed."""


def digest(token: str) -> str:
    return hashlib.sha256(token.encode()).hexdigest()


def revoke_tokens(backend: Backend, account: int) -> None:
    backend.resets = {
        key: reset for key, reset in backend.resets.items() if reset.account != account
    }


def request_reset(backend: Backend, email: str, headers: dict[str, str]) -> str:
    """Handles the "forgot password" form, and returns the message to show."""
    account = backend.find_account(email)
    if account is None or backend.hit(account) > MAX_EMAILS:
        return SENT
    revoke_tokens(backend, account)
    token = secrets.token_urlsafe(32)
    backend.resets[digest(token)] = Reset(account, backend.now)
    backend.send_link(backend.emails[account], RESET_URL + token)
    return SENT


def reset_password(backend: Backend, account: int, token: str, password: str) -> None:
    """Handles the "new password" form, in which `account` and `token` are hidden fields."""
    reset = backend.resets.get(digest(token))
    if reset is None or reset.account != account or backend.now - reset.issued_at >= LIFETIME:
        raise InvalidToken
    backend.set_password(account, password)
    revoke_tokens(backend, account)
    backend.sessions = {key: owner for key, owner in backend.sessions.items() if owner != account}


def change_email(backend: Backend, account: int, email: str) -> None:
    """Runs after the logged-in owner has confirmed the new address."""
    revoke_tokens(backend, account)
    backend.emails[account] = email
