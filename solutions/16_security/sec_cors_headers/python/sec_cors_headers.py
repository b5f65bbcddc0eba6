from __future__ import annotations

import hmac
from collections.abc import Callable
from dataclasses import dataclass, field

PREFLIGHT_HEADERS = {
    "access-control-allow-methods": "GET, POST, PUT, PATCH, DELETE",
    "access-control-allow-headers": "content-type, x-csrf-token",
}
SECURITY_HEADERS = {
    "x-content-type-options": "nosniff",
    "content-security-policy": "frame-ancestors 'none'",
}


@dataclass
class Session:
    csrf_token: str  # This is empty until your app has asked for a token.


@dataclass
class Request:
    method: str
    headers: dict[str, str]
    session: Session | None  # The session that the request's cookie identifies.


@dataclass
class Response:
    status: int
    headers: dict[str, str] = field(default_factory=dict)
    body: str = ""


def is_allowed(origin: str, origins: list[str]) -> bool:
    return origin != "null" and origin in origins


def is_forged(request: Request) -> bool:
    if request.session is None or request.method in ("GET", "HEAD", "OPTIONS"):
        return False
    token = request.headers.get("x-csrf-token", "")
    expected = request.session.csrf_token
    return not expected or not hmac.compare_digest(token.encode(), expected.encode())


def protect(
    request: Request, origins: list[str], handler: Callable[[Request], Response]
) -> Response:
    origin = request.headers.get("origin", "")
    allowed = is_allowed(origin, origins)
    if (
        request.method == "OPTIONS"
        and {"origin", "access-control-request-method"} <= request.headers.keys()
    ):
        response = Response(204, PREFLIGHT_HEADERS if allowed else {})
    elif is_forged(request):
        response = Response(403, body="invalid CSRF token")
    else:
        response = handler(request)
    headers = response.headers | SECURITY_HEADERS
    if allowed:
        headers["access-control-allow-origin"] = origin
        headers["access-control-allow-credentials"] = "true"
    headers["vary"] = f"{headers['vary']}, Origin" if "vary" in headers else "Origin"
    return Response(response.status, headers, response.body)
