"""API keys."""

from email.message import Message

from messages import Rejection


def authenticate(headers: Message, api_keys: dict[str, str]) -> str:
    """Replaces the key in `headers` with its user's ID, and returns that ID."""
    scheme, _, key = headers.get("Authorization", "").partition(" ")
    user = api_keys.get(key.strip())
    if scheme.lower() != "bearer" or user is None:
        raise Rejection(401, ("WWW-Authenticate", "Bearer"))
    del headers["Authorization"]
    headers["X-User-Id"] = user
    return user
