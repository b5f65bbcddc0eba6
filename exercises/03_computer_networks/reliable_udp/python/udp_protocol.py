"""The wire format and the receiving side."""

from __future__ import annotations

from typing import NamedTuple, Protocol

MODULUS = 65_536  # Sequence numbers have 16 bits.
MAX_WINDOW = 1_024


class Packet(NamedTuple):
    number: int
    payload: bytes

    def encode(self) -> bytes:
        return b"D" + self.number.to_bytes(2, "big") + self.payload


def decode_ack(datagram: bytes) -> int | None:
    """Returns the number of the first missing packet, or `None` if this isn't an ACK."""
    if len(datagram) != 3 or not datagram.startswith(b"A"):
        return None
    return int.from_bytes(datagram[1:], "big")


class Socket(Protocol):
    """The methods that you need from a connected UDP `socket.socket`."""

    def send(self, datagram: bytes, /) -> int:
        """Sends one datagram, which may never arrive."""

    def settimeout(self, seconds: float | None, /) -> None:
        """Limits how long each `recv` waits. A negative value raises `ValueError`."""

    def recv(self, size: int, /) -> bytes:
        """Returns one datagram, truncated to `size` bytes.

        If none arrives in time, it raises `socket.timeout`. With a timeout of 0, it raises
        `BlockingIOError` instead.
        """


class Receiver:
    """Delivers each payload once and in order, and buffers the packets that arrive early."""

    def __init__(self, first: int = 0) -> None:
        self.expected = first
        self.early: dict[int, bytes] = {}
        self.delivered: list[bytes] = []

    def receive(self, datagram: bytes) -> bytes:
        """Takes an encoded packet, and returns the ACK to send back."""
        number = int.from_bytes(datagram[1:3], "big")
        if (number - self.expected) % MODULUS < MAX_WINDOW:
            self.early[number] = datagram[3:]
        while self.expected in self.early:
            self.delivered.append(self.early.pop(self.expected))
            self.expected = (self.expected + 1) % MODULUS
        return b"A" + self.expected.to_bytes(2, "big")
