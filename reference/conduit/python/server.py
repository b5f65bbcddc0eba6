"""The HTTP server, which reads requests and writes responses."""

from __future__ import annotations

import json
import logging
import socket
import threading
import time
import uuid
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from urllib.parse import parse_qsl

from app import App
from request_log import log_request
from routes import dispatch
from web import ApiError, Request, Response

logger = logging.getLogger(__name__)


class Server(ThreadingTCPServer):
    """Gives each connection a thread, so a slow client can't block the others."""

    allow_reuse_address = True  # Lets a restarted service use its port right away.
    daemon_threads = True  # Open connections don't keep the process alive.
    request_queue_size = 128  # The default of 5 drops connections in a burst.

    def __init__(self, app: App) -> None:
        self.app = app
        self.draining = False
        self.in_flight = 0
        self.in_flight_changed = threading.Condition()
        if ":" in app.config.host:
            self.address_family = socket.AF_INET6
        super().__init__((app.config.host, app.config.port), Handler)

    @contextmanager
    def track_request(self) -> Iterator[None]:
        """Counts a request as in flight until the `with` block ends."""
        with self.in_flight_changed:
            self.in_flight += 1
        try:
            yield
        finally:
            with self.in_flight_changed:
                self.in_flight -= 1
                self.in_flight_changed.notify_all()

    def drain(self, grace_seconds: int) -> bool:
        """Stops listening, and returns whether all requests finished in time."""
        deadline = time.monotonic() + grace_seconds
        self.draining = True
        self.shutdown()
        self.server_close()
        with self.in_flight_changed:
            return self.in_flight_changed.wait_for(
                lambda: self.in_flight == 0, timeout=deadline - time.monotonic()
            )


class Handler(BaseHTTPRequestHandler):
    server: Server
    protocol_version = "HTTP/1.1"  # Keeps a connection open between requests.
    disable_nagle_algorithm = True  # Sends small responses without a delay.
    timeout = 60  # Frees the thread of a client that has gone silent.

    def serve(self) -> None:
        started = time.monotonic()
        with self.server.track_request():
            self.send(self.run_handler(), started)

    # The base class calls do_GET for a GET request, and so on.
    do_GET = do_POST = do_PUT = do_DELETE = serve

    def run_handler(self) -> Response:
        try:
            return dispatch(self.server.app, self.read_request())
        except ApiError as error:
            return error.response
        except Exception:
            logger.exception("The request failed")
            self.close_connection = True
            return ApiError(500, {"server": "internal error"}).response

    def read_request(self) -> Request:
        path, _, query = self.path.partition("?")
        return Request(
            method=self.command,
            path=path,
            query=dict(parse_qsl(query, keep_blank_values=True)),
            headers=self.headers,
            body=self.read_body(),
        )

    def read_body(self) -> bytes:
        length = self.headers.get("Content-Length", "0").strip()
        if "Transfer-Encoding" in self.headers or not length.isdecimal():
            # Otherwise, the unread body would be mistaken for the next request.
            self.close_connection = True
            raise ApiError(411, {"body": "needs a Content-Length"})
        if int(length) > self.server.app.config.max_body_bytes:
            self.close_connection = True
            raise ApiError(413, {"body": "is too large"})
        return self.rfile.read(int(length))

    def send(self, response: Response, started: float) -> None:
        request_id = uuid.uuid4().hex
        # A malformed request may have no method or path.
        method, target = self.command or "", getattr(self, "path", "")
        log_request(request_id, method, target, response.status, started)

        self.send_response(response.status)
        self.send_header("X-Request-Id", request_id)
        for name, value in response.headers.items():
            self.send_header(name, value)
        if self.close_connection or self.server.draining:
            self.send_header("Connection", "close")
        if response.body is None:
            self.end_headers()
            return
        body = json.dumps(response.body, separators=(",", ":")).encode()
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def send_error(
        self, code: int, message: str | None = None, explain: str | None = None
    ) -> None:
        """Gives requests that the base class rejects an ID and a log line too."""
        self.close_connection = True
        error = ApiError(code, {"request": HTTPStatus(code).phrase})
        self.send(error.response, time.monotonic())

    def log_message(self, format: str, *args: object) -> None:
        """Turns off the built-in log, which would print query strings."""

    def finish(self) -> None:
        """Discards input for a moment before the connection is closed.

        Closing a socket that has unread data resets the connection, so a client
        that is still uploading would never see its 413 response.
        """
        super().finish()
        deadline = time.monotonic() + 2
        with suppress(OSError):
            self.connection.shutdown(socket.SHUT_WR)
            self.connection.settimeout(2)
            while time.monotonic() < deadline and self.connection.recv(65536):
                pass
