"""Sign and verify JSON Web Tokens (HS256)

Your server issues a token at login and trusts its claims on later requests. Clients can send any
string they like, so `verify` is the only thing that stops Ann from making herself an administrator.
Write `sign` and `verify` for HS256 (RFC 7515) with the `hmac` and `json` modules. Base64url is
provided.

1. A token consists of a header, claims and a signature, each base64url-encoded and separated by
   dots.
2. The header and the claims are JSON objects in UTF-8.
3. The signature is the 32-byte HMAC-SHA256 of everything before the second dot.
4. Signatures are compared in constant time, with `hmac.compare_digest`.

`verify` performs the following checks in order, and raises the exception for the first that fails:

5. `MalformedToken`: the token must have exactly three parts that `decode` accepts (it accepts an
   empty part).
6. `MalformedToken`: the header must be a JSON object in UTF-8.
7. `WrongAlgorithm`: the header must have an "alg" of exactly "HS256".
8. `WrongSignature`: the signature must be the HMAC of everything before the second dot, exactly as
   received.
9. `MalformedToken`: the claims must be a JSON object in UTF-8.

The docstrings in the code specify the rest.

Example:

    header            claims          signature       verify
    {"alg":"HS256"}   {"sub":"ann"}   valid           returns {"sub": "ann"}
    {"alg":"HS256"}   {"sub":"bob"}   same as above   raises WrongSignature
    {"alg":"none"}    {"sub":"bob"}   empty           raises WrongAlgorithm

How it's tested: the tests use the tokens from RFC 7515, appendices A.1 and A.5, take your tokens
apart, and tamper with a token at every position. They also replace `hmac.compare_digest` to check
that its result decides whether a signature is accepted.
"""

from __future__ import annotations

import base64
from typing import Any


class InvalidToken(Exception):
    """The base class of the errors that `verify` raises."""


class MalformedToken(InvalidToken):
    pass


class WrongAlgorithm(InvalidToken):
    pass


class WrongSignature(InvalidToken):
    pass


def encode(data: bytes) -> str:
    """Provided: encodes bytes as base64url, without padding."""
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def decode(text: str) -> bytes:
    """Provided: decodes base64url. Raises `ValueError` unless `encode` could have produced it."""
    data = base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))
    if encode(data) != text:
        raise ValueError("not base64url")
    return data


def sign(claims: dict[str, Any], key: bytes, kid: str) -> str:
    """Returns a signed token.

    Its header has three fields: "alg" is "HS256", "typ" is "JWT", and "kid" is the key ID.
    """
    raise NotImplementedError("step 1: encode the header and claims, then append their signature")


def verify(token: str, key: bytes) -> dict[str, Any]:
    """Returns the claims without validating them, so it doesn't check "exp", for example.

    Header fields other than "alg" are ignored.

    Be careful with both the header and the claims: if you pass bytes to `json.loads`, it also
    accepts UTF-16. JSON that is nested so deeply that parsing it raises `RecursionError` is
    malformed too.
    """
    raise NotImplementedError("step 2: check rules 5 to 9 in order")
