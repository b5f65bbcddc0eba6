"""Creates and verifies JSON Web Tokens (JWTs) that are signed with HS256."""

from __future__ import annotations

import base64
import hmac
import json
import time

from web import Json


def create(subject: str, expires_at: int, secret: bytes) -> str:
    header = encode(json.dumps({"alg": "HS256", "typ": "JWT"}).encode())
    claims = encode(json.dumps({"sub": subject, "exp": expires_at}).encode())
    message = f"{header}.{claims}"
    return f"{message}.{sign(message, secret)}"


def verify(token: str, secret: bytes) -> str | None:
    """Returns the token's subject, or None if the token isn't valid."""
    message, _, signature = token.rpartition(".")
    # Check the signature before parsing anything. compare_digest takes constant
    # time, so an attacker can't measure how much of a guess was right.
    if not hmac.compare_digest(signature.encode(), sign(message, secret).encode()):
        return None
    try:
        header, claims = [decode_object(part) for part in message.split(".")]
    except ValueError:
        return None
    if header.get("alg") != "HS256":
        return None
    expires_at = claims.get("exp")
    if not isinstance(expires_at, int) or expires_at <= time.time():
        return None
    subject = claims.get("sub")
    return subject if isinstance(subject, str) else None


def sign(message: str, secret: bytes) -> str:
    return encode(hmac.digest(secret, message.encode(), "sha256"))


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def decode_object(part: str) -> Json:
    # A JWT leaves out the padding, but Python's decoder requires it.
    padding = "=" * (-len(part) % 4)
    value = json.loads(base64.urlsafe_b64decode(part + padding))
    return value if isinstance(value, dict) else {}
