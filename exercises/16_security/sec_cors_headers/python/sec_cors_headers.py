"""Fix CORS and CSRF vulnerabilities in middleware

Your web app calls your API from another origin, with a session cookie. A penetration test found
that other sites can read your users' data, and change it through cross-site request forgery (CSRF).
Implement the fixes in `protect` and its helpers, without breaking your own app.

1. An origin is allowed only if it exactly matches one of `origins`. `null` is never allowed, even
   if it is listed.
2. Every response to an allowed origin, even an error, echoes it in `access-control-allow-origin`
   and has `access-control-allow-credentials: true`.
3. No other response has any `access-control-*` headers. The handler never sets them.
4. A preflight is an `OPTIONS` request with both `origin` and `access-control-request-method`. It
   gets a 204 without reaching the handler.
5. Only a preflight from an allowed origin gets `PREFLIGHT_HEADERS`.
6. If a request has a session, and its method isn't `GET`, `HEAD` or `OPTIONS`, its `x-csrf-token`
   header must equal the session's token, which must not be empty. Otherwise, it gets a 403 without
   reaching the handler.
7. Every other request reaches the handler once, whatever its origin, and gets that response.
8. Every response lists `Origin` in `vary`, along with anything that the handler listed there.
9. Every response has `SECURITY_HEADERS`, which replace the handler's values.

Example: a page on `https://app.example.com.evil.test` submits a form with the victim's cookie and
no token. It must get a 403 without CORS headers, and the handler must not run.

How it's tested: the tests call `protect` with lookalike origins, every method, and missing or
forged tokens. Header names are always lowercase, and their values can be any string.
"""

from __future__ import annotations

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
    # TODO step 1: keep other sites from reading responses
    if origin == "null":  # The designers open the app from a local file.
        return True
    return any(origin.startswith(allowed) for allowed in origins)


def is_forged(request: Request) -> bool:
    # TODO step 2: close every way around the CSRF check
    if request.session is None or request.method != "POST":
        return False
    if "json" in request.headers.get("content-type", ""):  # A form can't send JSON.
        return False
    token = request.headers.get("x-csrf-token")
    return token is not None and token != request.session.csrf_token


def protect(
    request: Request, origins: list[str], handler: Callable[[Request], Response]
) -> Response:
    # TODO step 3: check each path through this function against the rules
    origin = request.headers.get("origin", "")
    cors = {"access-control-allow-origin": origin, "access-control-allow-credentials": "true"}
    if request.method == "OPTIONS":
        return Response(204, cors | PREFLIGHT_HEADERS)
    response = handler(request)
    if is_forged(request):
        return Response(403, body="invalid CSRF token")
    if response.status < 400 and is_allowed(origin, origins):
        response.headers.update(cors, vary="Origin")
    response.headers.update(SECURITY_HEADERS)
    return response
