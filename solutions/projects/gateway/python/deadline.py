"""Limits a call's total time. A socket's own timeout restarts with every read."""

from __future__ import annotations

import socket
import time
from http.client import HTTPConnection
from typing import Any


class DeadlineSocket(socket.socket):
    deadline: float | None = None

    def sendall(self, *args: Any) -> None:
        self.settimeout(time_left(self.deadline))
        super().sendall(*args)

    def recv_into(self, *args: Any, **kwargs: Any) -> int:
        self.settimeout(time_left(self.deadline))
        return super().recv_into(*args, **kwargs)


def connect(connection: HTTPConnection, deadline: float) -> DeadlineSocket:
    """Opens `connection` with a socket that raises `socket.timeout` at the deadline."""
    connection.timeout = time_left(deadline)
    connection.connect()
    sock = DeadlineSocket(fileno=connection.sock.detach())
    sock.deadline = deadline
    connection.sock = sock
    return sock


def time_left(deadline: float | None) -> float | None:
    if deadline is None:
        return None
    seconds = deadline - time.monotonic()
    if seconds <= 0:
        raise socket.timeout
    return seconds
