"""Handles the clients' requests."""

from __future__ import annotations

from contextlib import closing
from typing import ClassVar

from attempt import Attempt
from bodies import chunked, response_body
from identity import authenticate
from messages import Rejection, Request, end_to_end
from server import Handler
from service import Service
from tracing import join_trace


class Proxy(Handler):
    routes: ClassVar[dict[str, Service]]
    api_keys: ClassVar[dict[str, str]]

    def respond(self) -> None:
        try:
            service = self.route()
            request = self.outgoing_request()
            if service.needs_key:
                request.user = authenticate(request.headers, self.api_keys)
                if service.limiter:
                    service.limiter.take(request.user)
            # A client that stalls during its upload must not keep a call open.
            self.connection.settimeout(service.timeout)
            with service.bulkhead, closing(service.call(request)) as attempt:
                self.connection.settimeout(None)
                self.relay(attempt)
        except Rejection as rejection:
            self.send_empty(rejection.status, rejection.headers)

    def route(self) -> Service:
        path = self.path.partition("?")[0] + "/"
        matches = [it for it in self.routes if path.startswith(it.rstrip("/") + "/")]
        if not matches:
            raise Rejection(404)
        return self.routes[max(matches, key=len)]

    def outgoing_request(self) -> Request:
        headers = end_to_end(self.headers)
        del headers["X-Forwarded-For"]
        del headers["X-User-Id"]
        headers["X-Forwarded-For"] = self.client_address[0]
        body = self.body
        if "Transfer-Encoding" in self.headers:
            headers["Transfer-Encoding"] = "chunked"
            body = chunked(body)
        return Request(self.command, self.path, headers, body, join_trace(headers))

    def relay(self, attempt: Attempt) -> None:
        response = attempt.response
        if response is None:
            self.send_empty(attempt.status)
            return
        headers = end_to_end(response.headers)
        body = response_body(response)
        if response.length is None:
            del headers["Content-Length"]
            if self.request_version == "HTTP/1.0":
                headers["Connection"] = "close"
            else:
                headers["Transfer-Encoding"] = "chunked"
                body = chunked(body)
        self.send_head(response.status, headers.items())
        for block in body:
            self.wfile.write(block)
