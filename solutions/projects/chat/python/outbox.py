"""The sending side of a connection."""

from __future__ import annotations

import queue
import socket
import threading
from contextlib import suppress


class Outbox:
    """Queues lines for one client, and writes them on a thread of its own."""

    def __init__(self, sock: socket.socket, max_bytes: int) -> None:
        self._sock = sock
        self._max_bytes = max_bytes
        # None tells the writer to stop.
        self._lines: queue.SimpleQueue[bytes | None] = queue.SimpleQueue()
        self._lock = threading.Lock()
        self._queued_bytes = 0
        self._is_disconnected = False
        self._writer = threading.Thread(target=self._write_lines, daemon=True)
        self._writer.start()

    def send(self, line: bytes) -> None:
        """Queue a line, or disconnect the client if it's too far behind. Never blocks."""
        with self._lock:
            if self._is_disconnected:
                return
            if self._queued_bytes + len(line) > self._max_bytes:
                self._disconnect()
                return
            self._queued_bytes += len(line)
            self._lines.put(line)

    def finish(self) -> None:
        """Wait until the queued lines have been written, or writing has failed."""
        self._lines.put(None)
        self._writer.join()

    def _write_lines(self) -> None:
        # If the connection is broken, the reading thread finds out and cleans up.
        with suppress(OSError):
            while (line := self._lines.get()) is not None:
                self._sock.sendall(line)
                with self._lock:
                    self._queued_bytes -= len(line)

    def _disconnect(self) -> None:
        self._is_disconnected = True
        # Unlike close, shutdown wakes the threads that are blocked on the socket.
        # macOS rejects SHUT_RDWR if the client has already shut down its side.
        for direction in (socket.SHUT_WR, socket.SHUT_RD):
            with suppress(OSError):
                self._sock.shutdown(direction)
