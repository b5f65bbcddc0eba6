# The test's steps are at the end of this file. Set PORT if your server isn't on 8080.
import os
import select
import socket
import struct
import sys
import time
from pathlib import Path
from typing import Callable, Optional, Union

PORT = int(os.environ.get("PORT", "8080"))
POLL_SECONDS = 2

Bytes = Union[bytes, bytearray]
# Returns the length of the first message in a buffer, or None if it's incomplete.
Framing = Callable[[Bytes], Optional[int]]


def data(offset: int, length: int) -> bytes:
    with Path(__file__).with_suffix(".bin").open("rb") as file:
        file.seek(offset)
        return file.read(length)


def ask(text: str) -> None:
    input(f"{text}\nPress Enter to continue. ")


def sleep_since(start: float, seconds: float) -> None:
    print(f"The test lets {seconds * 1000:.0f} ms pass.")
    time.sleep(max(0, start + seconds - time.monotonic()))


def show(chunk: Bytes) -> str:
    if len(chunk) <= 300:
        return repr(bytes(chunk))[1:]
    return f"{show(chunk[:80])}...{show(chunk[-30:])} ({len(chunk)} bytes)"


class Client:
    def __init__(self, name: str, port: int, small_buffer: bool = False) -> None:
        self.name, self.unread, self.has_ended = name, bytearray(), False
        self.socket = socket.socket()
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if small_buffer:
            self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 16384)
        self.socket.settimeout(5)
        try:
            self.socket.connect(("127.0.0.1", port))
        except OSError as error:
            sys.exit(f"{name} can't connect to port {port}: {error}")
        self.socket.setblocking(False)
        print(name, "connects")

    def send(self, *fragments: bytes, reads: bool = True, is_quiet: bool = False) -> None:
        for fragment in fragments:
            if not is_quiet:
                print(self.name, "sends", show(fragment))
            rest = memoryview(fragment)
            while rest:
                readers = [self.socket] if reads and not self.has_ended else []
                readable, writable, _ = select.select(readers, [self.socket], [], 2)
                if writable:
                    try:
                        rest = rest[self.socket.send(rest) :]
                    except OSError as error:
                        print(self.name, "can't send:", error)
                        return
                elif readable:
                    self.fill()
                else:
                    print(self.name, "gives up, because the server stopped reading")
                    return
            if len(fragments) > 1:
                time.sleep(0.02)

    def fill(self) -> None:
        try:
            chunk = self.socket.recv(65536)
        except ConnectionError:
            chunk = b""
        self.unread += chunk
        self.has_ended = not chunk

    def receive(self, count: int = 1 << 27, wait: float = 2) -> None:
        """Print the next `count` bytes, or those that arrive before a pause of `wait` seconds."""
        while len(self.unread) < count and not self.has_ended:
            if not select.select([self.socket], [], [], wait)[0]:
                break
            self.fill()
        chunk = self.unread[:count]
        del self.unread[:count]
        end = ", then the end of the stream" if self.has_ended and not self.unread else ""
        print(self.name, "receives", (show(chunk) if chunk else "nothing") + end)

    def wait_for_message(self, message_end: Framing) -> int:
        while message_end(self.unread) is None and not self.has_ended:
            if not select.select([self.socket], [], [], 5)[0]:
                break
            self.fill()
        return message_end(self.unread) or 1 << 27

    def receive_message(self, message_end: Framing) -> None:
        """Print the next message, however long it is."""
        self.receive(self.wait_for_message(message_end), wait=0)

    def poll(self, request: bytes, accepted: bytes, message_end: Framing) -> None:
        """Repeat `request` quietly until the responses are the ones that the test accepted."""
        deadline, is_same = time.monotonic() + POLL_SECONDS, False
        while not is_same and not self.has_ended and time.monotonic() < deadline:
            time.sleep(0.005)
            self.send(request, is_quiet=True)
            rest, is_same = accepted, True
            while length := message_end(rest):
                end = self.wait_for_message(message_end)
                is_same &= self.unread[:end] == rest[:length]
                del self.unread[:end]
                rest = rest[length:]

    def pause(self) -> None:
        print(self.name, f"gives the server {POLL_SECONDS} s")
        time.sleep(POLL_SECONDS)

    def half_close(self) -> None:
        print(self.name, "shuts down its sending side")
        try:
            self.socket.shutdown(socket.SHUT_WR)
        except OSError as error:
            print(self.name, "can't shut down:", error)

    def reset(self) -> None:
        print(self.name, "resets the connection")
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        self.socket.close()

    def close(self) -> None:
        print(self.name, "closes the connection")
        self.socket.close()
