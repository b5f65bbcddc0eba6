"""Reads one client's lines and acts on them."""

from __future__ import annotations

import re
import socket
import time
from collections.abc import Iterator
from contextlib import suppress

from outbox import Outbox
from room import Room

NAME = re.compile(rb"[A-Za-z0-9_]{1,16}")
MAX_LINE_BYTES = 10_000
LINGER_SECONDS = 2


class LineTooLongError(Exception):
    """A client sent MAX_LINE_BYTES without a newline."""


class Session:
    """A client's state: it's a guest until it has a name."""

    def __init__(self, outbox: Outbox, room: Room) -> None:
        self.outbox = outbox
        self.room = room
        self.name: bytes | None = None

    def handle(self, line: bytes) -> None:
        text = line.removesuffix(b"\n").removesuffix(b"\r")
        if text.startswith(b"/"):
            self.run_command(text)
        elif self.name is None:
            self.outbox.send(line)
        else:
            self.room.say(self.name, text)

    def run_command(self, text: bytes) -> None:
        command, _, argument = text.partition(b" ")
        if command == b"/join":
            self.join(argument)
        elif command == b"/who":
            self.room.send_names(self.outbox)
        else:
            self.outbox.send(b"! unknown command\n")

    def join(self, name: bytes) -> None:
        if self.name is not None:
            self.outbox.send(b"! already joined\n")
        elif not NAME.fullmatch(name):
            self.outbox.send(b"! invalid name\n")
        elif self.room.join(name, self.outbox):
            self.name = name
        else:
            self.outbox.send(b"! name taken\n")

    def leave(self) -> None:
        if self.name is not None:
            self.room.leave(self.name)


def serve(sock: socket.socket, room: Room, max_outbox_bytes: int) -> None:
    """Serve a client until it disconnects."""
    outbox = Outbox(sock, max_outbox_bytes)
    session = Session(outbox, room)
    try:
        # Send each line at once, even if the previous one hasn't been acknowledged.
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        for line in read_lines(sock):
            session.handle(line)
    except LineTooLongError:
        outbox.send(b"! line too long\n")
    except OSError:
        pass  # A broken connection only ends this session.
    finally:
        session.leave()
        outbox.finish()
        linger(sock)
        sock.close()


def linger(sock: socket.socket) -> None:
    """End the stream, and discard input until the client closes or time runs out.

    Closing a socket with unread input resets the connection, which destroys the
    lines that are still on their way to the client.
    """
    deadline = time.monotonic() + LINGER_SECONDS
    with suppress(OSError):
        sock.shutdown(socket.SHUT_WR)
        while (remaining := deadline - time.monotonic()) > 0:
            sock.settimeout(remaining)
            if not sock.recv(64 * 1024):
                return


def read_lines(sock: socket.socket) -> Iterator[bytes]:
    """Yield each complete line, including its newline."""
    # The file object buffers, so it doesn't matter how TCP splits the bytes.
    with sock.makefile("rb") as reader:
        while True:
            line = reader.readline(MAX_LINE_BYTES)
            if not line.endswith(b"\n"):
                if len(line) == MAX_LINE_BYTES:
                    raise LineTooLongError
                return  # The stream has ended, possibly in the middle of a line.
            yield line
