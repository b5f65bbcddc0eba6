"""Percent-decoding (RFC 3986, section 2.1)."""

import re

from response import HttpError


def percent_decode(text: str) -> bytes:
    first, *parts = text.encode("latin-1").split(b"%")
    decoded = bytearray(first)
    for part in parts:
        if not re.match(b"[0-9A-Fa-f]{2}", part):
            raise HttpError(400)
        decoded.append(int(part[:2], 16))
        decoded += part[2:]
    return bytes(decoded)
