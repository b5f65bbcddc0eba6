from __future__ import annotations

import socket
from collections import deque
from collections.abc import Callable

from udp_protocol import MODULUS, Packet, Socket, decode_ack

RECV_BUFFER_SIZE = 2048


class Sender:
    def __init__(self, window: int, timeout: float, first: int = 0) -> None:
        """`window` is between 1 and 1,024, and `first` is the first sequence number."""
        self.window = window
        self.timeout = timeout
        self.oldest = first  # The first sequence number that hasn't been acknowledged.
        self.deadlines: dict[Packet, float] = {}  # The packets in flight, oldest first.

    def offer(self, payload: bytes, now: float) -> Packet | None:
        if len(self.deadlines) >= self.window:
            return None

        packet = Packet((self.oldest + len(self.deadlines)) % MODULUS, payload)
        self.deadlines[packet] = now + self.timeout
        return packet

    def on_ack(self, number: int) -> None:
        # Sequence numbers wrap around, so compare distances instead of the numbers themselves. A
        # stale ACK looks like one that is far ahead, and covers more packets than are in flight.
        count = (number - self.oldest) % MODULUS
        if count <= len(self.deadlines):
            for packet in list(self.deadlines)[:count]:
                del self.deadlines[packet]
            self.oldest = number

    def retransmit(self, now: float) -> list[Packet]:
        """Returns the due packets in the order they were offered. They count as sent at `now`."""
        due = [packet for packet, deadline in self.deadlines.items() if deadline <= now]
        for packet in due:
            self.deadlines[packet] = now + self.timeout
        return due

    def next_deadline(self) -> float | None:
        """Returns the earliest time at which a packet is due, or `None` if none is in flight."""
        return min(self.deadlines.values(), default=None)


def transfer(
    sock: Socket, sender: Sender, messages: list[bytes], clock: Callable[[], float]
) -> None:
    """Delivers the messages with a new `sender`. `clock` works like `time.monotonic`."""
    unsent = deque(messages)
    while True:
        now = clock()  # With a single reading, the deadline below is always in the future.
        for due in sender.retransmit(now):
            sock.send(due.encode())

        while unsent and (packet := sender.offer(unsent[0], now)):
            sock.send(packet.encode())
            unsent.popleft()

        deadline = sender.next_deadline()
        if deadline is None:
            return  # Nothing is in flight, so every message has been acknowledged.

        # Sleep until a datagram arrives or the next retransmission is due.
        sock.settimeout(deadline - now)
        try:
            ack = decode_ack(sock.recv(RECV_BUFFER_SIZE))
        except socket.timeout:
            continue
        if ack is not None:
            sender.on_ack(ack)
