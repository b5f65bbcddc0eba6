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


def single(params: dict[str, list[str]], name: str) -> str | None:
    """Returns a parameter's value. A repeated one is ambiguous, so it counts as missing."""
    values = params.get(name, [])
    return values[0] if len(values) == 1 else None


def required(params: dict[str, list[str]], name: str) -> str:
    value = single(params, name)
    if value is None:
        raise OAuthError("invalid_request")
    return value


def json_response(status: int, body: dict[str, str]) -> Response:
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
        client_id = single(params, "client_id")
        uri = single(params, "redirect_uri")

        # Never redirect to an unregistered URI, even with an error: that is an open redirect.
        if client_id is None or uri is None or uri not in self.clients.get(client_id, ()):
            return Response(400, body="unknown client or redirect URI")

        try:
            result = {"code": self._issue_code(client_id, uri, params)}
        except OAuthError as error:
            result = {"error": str(error)}

        state = single(params, "state")
        if state is not None:
            result["state"] = state

        separator = "&" if "?" in uri else "?"
        return Response(302, {"Location": uri + separator + urlencode(result)})

    def token(self, form: str) -> Response:
        """Handles `POST /token`. `form` is the URL-encoded request body."""
        try:
            grant = self._redeem(parse_qs(form))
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
        if required(params, "response_type") != "code":
            raise OAuthError("unsupported_response_type")
        # With the "plain" method, anyone who saw this request would know the verifier.
        if required(params, "code_challenge_method") != "S256" or len(params.get("state", [])) > 1:
            raise OAuthError("invalid_request")
        challenge = required(params, "code_challenge")

        code = self.new_secret()
        with self.lock:
            self.grants[code] = Grant(client_id, uri, challenge, self.clock())
        return code

    def _redeem(self, params: dict[str, list[str]]) -> Grant:
        if required(params, "grant_type") != "authorization_code":
            raise OAuthError("unsupported_grant_type")
        code = required(params, "code")
        client_id = required(params, "client_id")
        uri = required(params, "redirect_uri")
        verifier = required(params, "code_verifier")

        # Use up the code before checking it, so that an attacker gets only one guess.
        grant = self._use(code)
        if (
            self.clock() - grant.issued_at >= CODE_LIFETIME
            or grant.client_id != client_id
            or grant.redirect_uri != uri
            # PKCE: an intercepted code is useless without the verifier that the client kept.
            or grant.challenge != s256(verifier)
        ):
            raise OAuthError("invalid_grant")
        return grant

    def _use(self, code: str) -> Grant:
        """Uses up the code's only attempt."""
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
