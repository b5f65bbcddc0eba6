"""Sets up the standard library's HTTP server, with one thread per connection."""

from __future__ import annotations

import re
from collections.abc import Iterable
from contextlib import suppress
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer

from bodies import IncompleteBody, request_body


class Server(ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 128


class Handler(BaseHTTPRequestHandler):
    """A client's connection. Subclasses implement `respond`."""

    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def respond(self) -> None:
        """Handles the request in `self.command`, `.path`, `.headers` and `.body`."""
        raise NotImplementedError

    def send_head(self, status: int, headers: Iterable[tuple[str, str]]) -> None:
        """Begins a response. Write its body to `self.wfile`."""
        self.send_response_only(status)
        for name, value in headers:
            self.send_header(name, value)
        self.end_headers()

    def send_empty(self, status: int, headers: Iterable[tuple[str, str]] = ()) -> None:
        """Sends a response without a body."""
        length = [] if status == 204 else [("Content-Length", "0")]
        self.send_head(status, [*headers, *length])

    def handle(self) -> None:
        # These errors close the connection, because nothing else can follow on it.
        with suppress(OSError, IncompleteBody):
            super().handle()

    def dispatch(self) -> None:
        lengths = ",".join(self.headers.get_all("Content-Length", []))
        encodings = ",".join(self.headers.get_all("Transfer-Encoding", []))
        # Ambiguous framing would allow request smuggling.
        if not re.fullmatch("[0-9]*/|/chunked", f"{lengths}/{encodings.lower()}"):
            self.send_error(400)
            return
        self.body = request_body(self.headers, self.rfile)
        self.respond()
        for _ in self.body:
            pass  # An unread body would be taken for the next request.

    do_GET = do_HEAD = do_POST = do_PUT = do_PATCH = do_DELETE = do_OPTIONS = dispatch
