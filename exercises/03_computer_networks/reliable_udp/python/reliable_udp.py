"""Reliable delivery over UDP with a sliding window

UDP can lose, duplicate and reorder datagrams. TCP and QUIC cope by numbering packets, keeping a
window of them in flight, and retransmitting those that aren't acknowledged. Implement `Sender`, a
state machine that does no I/O, and `transfer`, which drives it on a socket. Read `udp_protocol.py`
first, which has the wire format and the receiver. All times are in seconds.

1. If fewer than `window` packets are unacknowledged, `offer` returns a packet with the next
   sequence number, which counts as sent. Otherwise, it returns `None` and changes nothing.
2. ACKs are cumulative: `on_ack(n)` acknowledges every packet before number `n`.
3. A duplicate ACK, a stale ACK and an ACK that covers an unsent packet have no effect.
4. An unacknowledged packet is due once at least `timeout` has passed since it was last sent.
5. Sequence numbers wrap around from 65,535 to 0.
6. `transfer` keeps the window full, and returns once every message has been acknowledged.
7. It blocks in `recv` until a datagram arrives or the next packet is due, instead of polling.
8. It ignores datagrams that aren't ACKs.
9. It lets socket errors other than a timeout propagate.

Example with a window of 2 and a timeout of 10: at time 0, a and b become packets 0 and 1, and c is
rejected. `on_ack(1)` acknowledges a, so c becomes packet 2 at time 4. At time 10, `retransmit`
returns packet 1, and the next deadline is 14.

How it's tested: `Sender` is compared with a model. `transfer` gets a fake socket and clock, with a
network that drops, duplicates and delays datagrams. As with a real clock, a little time passes
between any two readings.
"""

from __future__ import annotations

import socket  # noqa: F401
from collections.abc import Callable

from udp_protocol import MODULUS, Packet, Socket, decode_ack  # noqa: F401


class Sender:
    def __init__(self, window: int, timeout: float, first: int = 0) -> None:
        """`window` is between 1 and 1,024, and `first` is the first sequence number."""
        raise NotImplementedError("step 1: keep track of the packets in flight")

    def offer(self, payload: bytes, now: float) -> Packet | None:
        raise NotImplementedError("step 2: number the packet if the window has room")

    def on_ack(self, number: int) -> None:
        raise NotImplementedError("step 3: slide the window")

    def retransmit(self, now: float) -> list[Packet]:
        """Returns the due packets in the order they were offered. They count as sent at `now`."""
        raise NotImplementedError("step 4: find the due packets and restart their timers")

    def next_deadline(self) -> float | None:
        """Returns the earliest time at which a packet is due, or `None` if none is in flight."""
        raise NotImplementedError("step 5: find the earliest timer")


def transfer(
    sock: Socket, sender: Sender, messages: list[bytes], clock: Callable[[], float]
) -> None:
    """Delivers the messages with a new `sender`. `clock` works like `time.monotonic`."""
    raise NotImplementedError("step 6: send, wait for an ACK or the next deadline, and repeat")
