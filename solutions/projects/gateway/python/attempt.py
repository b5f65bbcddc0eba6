"""One call to one backend."""

from __future__ import annotations

import socket
from collections.abc import Callable
from contextlib import suppress
from http.client import HTTPConnection, HTTPException, HTTPResponse

from deadline import connect
from messages import Request


class Attempt:
    def __init__(self, address: str, on_close: Callable[[], None]) -> None:
        self.connection = HTTPConnection(address)
        self.response: HTTPResponse | None = None
        self.status = 502
        self.was_refused = False
        self.on_close = on_close

    def run(self, request: Request, deadline: float) -> None:
        """Sends the request, and reads the head of the response if there is one."""
        try:
            self.response = self.exchange(request, deadline)
            self.status = self.response.status
        except socket.timeout:
            self.status = 504
        except (OSError, HTTPException) as error:
            print(f"{request.method} {request.target}: {error!r}")
            self.was_refused = isinstance(error, ConnectionRefusedError)
        except BaseException:
            self.close()
            raise

    def exchange(self, request: Request, deadline: float) -> HTTPResponse:
        connection = self.connection
        sock = connect(connection, deadline)
        connection.putrequest(
            request.method,
            request.target,
            skip_host="Host" in request.headers,
            skip_accept_encoding=True,
        )
        for name, value in request.headers.items():
            connection.putheader(name, value)
        connection.putheader("traceparent", request.trace.new_traceparent())
        connection.endheaders()
        # A backend may respond and disconnect without reading the whole body.
        with suppress(ConnectionError):
            for block in request.body:
                sock.sendall(block)
        response = connection.getresponse()
        sock.deadline = None
        return response

    def close(self) -> None:
        if self.response:
            self.response.close()
        self.connection.close()
        self.on_close()
