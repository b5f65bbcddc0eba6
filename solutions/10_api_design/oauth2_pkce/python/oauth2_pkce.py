from __future__ import annotations

import base64
import hashlib
import json
import threading
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from urllib.parse import parse_qs, urlencode

CODE_LIFETIME = 60


@dataclass
class Response:
    status: int
    headers: dict[str, str] = field(default_factory=dict)
    body: str = ""


@dataclass
class Grant:
    """What an authorization code was issued for. It is kept after use, to detect a replay."""

    client_id: str
    redirect_uri: str
    challenge: str
    issued_at: float
    used: bool = False
    revoked: bool = False


class OAuthError(Exception):
    """Its message is the error code for the client."""


def s256(verifier: str) -> str:
    """Returns the code challenge for a code verifier."""
    digest = hashlib.sha256(verifier.encode()).digest()
    return base64.urlsafe_b64encode(digest).rstrip(b"=").decode()


def optional_param(params: dict[str, list[str]], name: str) -> str | None:
    """Returns a parameter's value. A repeated one is ambiguous, so it counts as missing."""
    values = params.get(name, [])
    return values[0] if len(values) == 1 else None


def required_param(params: dict[str, list[str]], name: str) -> str:
    value = optional_param(params, name)
    if value is None:
        raise OAuthError("invalid_request")
    return value


def json_response(status: int, body: dict[str, str]) -> Response:
    # The body may contain an access token, which no cache should keep.
    headers = {"Content-Type": "application/json", "Cache-Control": "no-store"}
    return Response(status, headers, json.dumps(body))


class AuthorizationServer:
    def __init__(
        self,
        clients: Mapping[str, Sequence[str]],
        clock: Callable[[], float],
        new_secret: Callable[[], str],
    ) -> None:
        """`clients` maps each client ID to its redirect URIs, which may have a query string.

        `clock` returns seconds, like `time.monotonic`. `new_secret` returns an unguessable string,
        like `secrets.token_urlsafe`.
        """
        self.clients = clients
        self.clock = clock
        self.new_secret = new_secret
        self.lock = threading.Lock()
        self.grants: dict[str, Grant] = {}  # By authorization code.
        self.tokens: dict[str, Grant] = {}  # By access token.

    def authorize(self, query: str) -> Response:
        """Handles `GET /authorize`. `query` is the part of the URL after the question mark."""
        params = parse_qs(query)  # This drops empty values.
        client_id = optional_param(params, "client_id")
        uri = optional_param(params, "redirect_uri")

        # Never redirect to an unregistered URI, even with an error: that is an open redirect.
        if client_id is None or uri is None or uri not in self.clients.get(client_id, ()):
            return Response(400, body="unknown client or redirect URI")

        try:
            result = {"code": self._issue_code(client_id, uri, params)}
        except OAuthError as error:
            result = {"error": str(error)}

        # The client compares the state with the one it sent, to detect cross-site request forgery.
        state = optional_param(params, "state")
        if state is not None:
            result["state"] = state

        separator = "&" if "?" in uri else "?"
        return Response(302, {"Location": uri + separator + urlencode(result)})

    def token(self, form: str) -> Response:
        """Handles `POST /token`. `form` is the URL-encoded request body."""
        try:
            grant = self._redeem_code(parse_qs(form))
        except OAuthError as error:
            return json_response(400, {"error": str(error)})

        token = self.new_secret()
        with self.lock:
            self.tokens[token] = grant
        return json_response(200, {"access_token": token, "token_type": "Bearer"})

    def accepts(self, token: str) -> bool:
        """Returns whether the photo service should accept this access token."""
        with self.lock:
            grant = self.tokens.get(token)
            return grant is not None and not grant.revoked

    def _issue_code(self, client_id: str, uri: str, params: dict[str, list[str]]) -> str:
        if required_param(params, "response_type") != "code":
            raise OAuthError("unsupported_response_type")
        # With the "plain" method, anyone who saw this request would know the verifier.
        if required_param(params, "code_challenge_method") != "S256":
            raise OAuthError("invalid_request")
        # The state is optional, but a repeated one can't be sent back to the client.
        if len(params.get("state", [])) > 1:
            raise OAuthError("invalid_request")
        challenge = required_param(params, "code_challenge")

        code = self.new_secret()
        with self.lock:
            self.grants[code] = Grant(client_id, uri, challenge, issued_at=self.clock())
        return code

    def _redeem_code(self, params: dict[str, list[str]]) -> Grant:
        if required_param(params, "grant_type") != "authorization_code":
            raise OAuthError("unsupported_grant_type")
        code = required_param(params, "code")
        client_id = required_param(params, "client_id")
        uri = required_param(params, "redirect_uri")
        verifier = required_param(params, "code_verifier")

        # Consume the code before checking it, so that an attacker gets only one guess.
        grant = self._consume_code(code)

        expired = self.clock() - grant.issued_at >= CODE_LIFETIME
        matches_request = grant.client_id == client_id and grant.redirect_uri == uri
        # PKCE: an intercepted code is useless without the verifier that the client kept. The
        # challenge isn't a secret, so this doesn't need a constant-time comparison.
        knows_verifier = grant.challenge == s256(verifier)
        if expired or not matches_request or not knows_verifier:
            raise OAuthError("invalid_grant")
        return grant

    def _consume_code(self, code: str) -> Grant:
        """Checks and marks the code atomically, so that only one request can redeem it."""
        with self.lock:
            grant = self.grants.get(code)
            if grant is None:
                raise OAuthError("invalid_grant")
            if grant.used:
                # A reused code may have been stolen. Marking the grant also revokes a token that
                # another thread is still about to issue.
                grant.revoked = True
                raise OAuthError("invalid_grant")

            grant.used = True
            return grant
