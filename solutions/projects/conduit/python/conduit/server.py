"""Changes to gunicorn's threaded worker. Review them when you upgrade gunicorn."""

import socket
import struct
import threading
import time
from contextlib import suppress
from types import FrameType

from gunicorn.workers.gthread import TConn, ThreadWorker

from conduit import lifecycle
from conduit.config import Role, load_config

SOCKET_TIMEOUT = struct.pack("ll", 30, 0)  # Seconds and microseconds.
DISCARD_SECONDS = 2


class HttpWorker(ThreadWorker):
    def run(self) -> None:
        super().run()
        lifecycle.stop_threads()

    def handle_exit(self, sig: int, frame: FrameType | None) -> None:
        """On SIGTERM, fails /ready but serves until the load balancer has noticed."""
        lifecycle.stopping.set()
        config = load_config()
        delay = 0 if config.role is Role.WORKER else config.shutdown_delay
        timer = threading.Timer(delay, super().handle_exit, (sig, frame))
        timer.daemon = True
        timer.start()

    def handle(self, conn: TConn) -> bool:
        # Without a timeout, a client that goes silent would keep its thread forever.
        # gunicorn undoes settimeout(), so these are the operating system's options.
        conn.sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, SOCKET_TIMEOUT)
        conn.sock.setsockopt(socket.SOL_SOCKET, socket.SO_SNDTIMEO, SOCKET_TIMEOUT)
        keep_alive = super().handle(conn)
        if not keep_alive:
            discard_input(conn.sock)
        return keep_alive


def discard_input(client: socket.socket) -> None:
    """Lets a client that is still uploading see its 413 response.

    Closing a socket that has unread data resets the connection, and gunicorn only
    discards a small amount.
    """
    deadline = time.monotonic() + DISCARD_SECONDS
    with suppress(OSError):
        client.shutdown(socket.SHUT_WR)
        client.settimeout(DISCARD_SECONDS)
        while time.monotonic() < deadline and client.recv(65536):
            pass
    # This keeps gunicorn's main loop from waiting for the same client again.
    with suppress(OSError):
        client.shutdown(socket.SHUT_RD)
