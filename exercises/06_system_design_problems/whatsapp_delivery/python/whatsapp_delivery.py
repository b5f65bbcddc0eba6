"""WhatsApp: reliable message delivery and read receipts

Two or more phones share a conversation. Frames between the phones and the server can be lost,
duplicated or reordered, and the server can restart. Every phone must still display each message
exactly once, and all phones must use the same order. Senders receive their own messages back from
the server like any other message. The frames are in `chat_frames.py`.

Each member has two watermarks, which start at 0: the sequence numbers up to which messages have
been delivered and read. The server:

1. A new `Send` is sent to all members as a `Message` with the next sequence number, starting at 1.
2. The server replies to every `Send`, new or duplicate, with `Stored`.
3. `Ack` and `Resume` move each of the member's watermarks forward, never backward.
4. A message stays in `disk.queue` until all members have acknowledged its delivery, and is then
   removed at once.
5. After an `Ack` or a `Resume`, every member is sent a `Receipt` with the lowest `delivered` and
   the lowest `read` among the other members.
6. The server also replies to `Resume` with the messages after the member's updated `delivered`
   watermark, in order.

The phone:

7. `on_connect` returns a `Resume`, followed by a `Send` for each message whose `Stored` hasn't
   arrived, oldest first.
8. A `Message` is displayed as soon as it arrives if all earlier ones have been. One that arrives
   too early may be dropped.
9. A message's status is `PENDING` until its `Stored` arrives.
10. After that, it is `SENT`, `DELIVERED` or `READ`, according to the furthest progress reported by
    any `Receipt`, including one that arrived before the `Stored`.

The docstrings in the code specify the rest.

Example: in a group of three, Ann's message gets sequence number 1. After Ben acknowledges it, it is
still `SENT`. After Cleo also acknowledges it, it is `DELIVERED`.

How it's tested: the server and the phone are first tested separately, frame by frame, and then
together in seeded runs over an unreliable network that eventually recovers. To restart the server,
the tests create a new `Server` from a deep copy of its `Disk`.
"""

from __future__ import annotations

from collections import deque

from chat_frames import (  # noqa: F401
    Ack,
    Message,
    Receipt,
    Resume,
    Send,
    Status,
    Stored,
    ToPhone,
    ToServer,
)


class Disk:
    """The only server state that survives a restart. It is saved before any replies are sent."""

    def __init__(self) -> None:
        self.queue: deque[Message] = deque()  # Oldest first.
        # What else has to be durable?


class Server:
    def __init__(self, members: int, disk: Disk) -> None:
        """`members` is the size of the group. Its members are numbered from 0."""
        self.members = members
        self.disk = disk

    def on_frame(self, sender: int, frame: ToServer) -> list[tuple[int, ToPhone]]:
        """Returns the frames to send, as (recipient, frame) pairs.

        Apart from the messages in rule 6, the frames may be in any order.
        """
        raise NotImplementedError("step 1: number new messages, advance watermarks and reply")


class Phone:
    """A phone can lose its connection, but it never loses data."""

    def __init__(self) -> None:
        self.shown: list[Message] = []  # The messages on the screen. This list is append-only.
        # Which messages has this phone sent, and what are its own and the others' watermarks?

    def send(self, text: str) -> Send:
        """Gives the message the next local ID, starting at 0."""
        raise NotImplementedError("step 2: keep the message until the server has stored it")

    def on_connect(self) -> list[ToServer]:
        """Called on every new connection, and whenever the server has been silent for a while."""
        raise NotImplementedError("step 3: resume, and resend unacknowledged messages")

    def on_frame(self, frame: ToPhone) -> Ack | None:
        """Replies to every `Message` with an `Ack`, and to other frames with None."""
        raise NotImplementedError("step 4: display the next message, and record status updates")

    def read(self) -> Ack:
        """Marks all displayed messages as read."""
        raise NotImplementedError("step 5: mark the displayed messages as read")

    def status(self, local_id: int) -> Status:
        """Returns the status of a message that this phone sent."""
        raise NotImplementedError("step 6: compute the message's delivery status")
