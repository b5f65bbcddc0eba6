"""Buffered I/O on a client's socket."""

import socket
import time

BLOCK_SIZE = 64 * 1024
LINGER_SECONDS = 2


class LineTooLong(Exception):
    pass


class Connection:
    """Reads raise EOFError if the client stops sending before they are complete,
    and socket.timeout if the read deadline passes."""

    def __init__(self, client: socket.socket, write_timeout: float) -> None:
        # Otherwise, a small write waits until the one before it is acknowledged.
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._socket = client
        self._buffer = bytearray()  # received, but not parsed yet
        self._write_timeout = write_timeout
        self._read_deadline = 0.0

    def set_read_deadline(self, seconds: float) -> None:
        """Limits the time that all later reads may take together."""
        self._read_deadline = time.monotonic() + seconds

    def peek(self) -> bytes:
        """Waits for the next byte, and returns it without consuming it."""
        if not self._buffer:
            self._fill()
        return bytes(self._buffer[:1])

    def read_line(self, limit: int) -> bytes:
        """Returns at most `limit` bytes, up to and including the next LF."""
        searched = 0
        while (end := self._buffer.find(b"\n", searched, limit)) < 0:
            if len(self._buffer) > limit:
                raise LineTooLong
            searched = len(self._buffer)
            self._fill()
        return self.read_exactly(end + 1)

    def read_exactly(self, count: int) -> bytes:
        while len(self._buffer) < count:
            self._fill()
        data = bytes(self._buffer[:count])
        del self._buffer[:count]
        return data

    def write(self, data: bytes) -> None:
        # With sendall, the timeout would cover all the data, and would cut off
        # a client that reads slowly but steadily.
        self._socket.settimeout(self._write_timeout)
        rest = memoryview(data)
        while rest:
            rest = rest[self._socket.send(rest) :]

    def linger(self) -> None:
        """Stops sending, and discards input for a while.

        Closing a socket with unread input resets the connection, which can
        destroy a response that the client hasn't read yet.
        """
        self._socket.shutdown(socket.SHUT_WR)
        self.set_read_deadline(LINGER_SECONDS)
        while self._receive():
            pass

    def _fill(self) -> None:
        data = self._receive()
        if not data:
            raise EOFError
        self._buffer += data

    def _receive(self) -> bytes:
        # A fixed timeout would start over with every byte that a client sends.
        left = self._read_deadline - time.monotonic()
        if left <= 0:
            raise socket.timeout
        self._socket.settimeout(left)
        return self._socket.recv(BLOCK_SIZE)
