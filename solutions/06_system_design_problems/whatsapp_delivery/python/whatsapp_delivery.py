from __future__ import annotations

from collections import defaultdict, deque
from dataclasses import dataclass

from chat_frames import Ack, Message, Receipt, Resume, Send, Status, Stored, ToPhone, ToServer


@dataclass
class Watermarks:
    delivered: int = 0
    read: int = 0

    def advance(self, frame: Ack | Resume | Receipt) -> None:
        # Frames can be reordered, so an old one must not move a watermark backward.
        self.delivered = max(self.delivered, frame.delivered)
        self.read = max(self.read, frame.read)


class Disk:
    """The only server state that survives a restart. It is saved before any replies are sent."""

    def __init__(self) -> None:
        self.queue: deque[Message] = deque()  # Oldest first.
        self.last_seq = 0
        self.seqs: dict[tuple[int, int], int] = {}  # By sender and local ID.
        self.marks: defaultdict[int, Watermarks] = defaultdict(Watermarks)


class Server:
    def __init__(self, members: int, disk: Disk) -> None:
        """`members` is the size of the group. Its members are numbered from 0."""
        self.members = range(members)
        self.disk = disk

    def on_frame(self, sender: int, frame: ToServer) -> list[tuple[int, ToPhone]]:
        """Returns the frames to send, as (recipient, frame) pairs."""
        if isinstance(frame, Send):
            return self._store(sender, frame)

        marks = self.disk.marks
        queue = self.disk.queue
        marks[sender].advance(frame)

        # Keep a message until every member has acknowledged it, because it may have to be resent.
        delivered_to_all = min(marks[member].delivered for member in self.members)
        while queue and queue[0].seq <= delivered_to_all:
            queue.popleft()

        out: list[tuple[int, ToPhone]] = [(to, self._receipt(to)) for to in self.members]
        if isinstance(frame, Resume):
            out += [(sender, m) for m in queue if m.seq > marks[sender].delivered]
        return out

    def _store(self, sender: int, frame: Send) -> list[tuple[int, ToPhone]]:
        out: list[tuple[int, ToPhone]] = []
        key = (sender, frame.local_id)
        # The key makes `Send` idempotent: a retry keeps the sequence number of the first attempt.
        if key not in self.disk.seqs:
            self.disk.last_seq += 1
            message = Message(self.disk.last_seq, sender, frame.text)
            self.disk.seqs[key] = message.seq
            self.disk.queue.append(message)
            out += [(to, message) for to in self.members]

        # Reply to a duplicate too, because the first `Stored` may have been lost.
        out.append((sender, Stored(frame.local_id, self.disk.seqs[key])))
        return out

    def _receipt(self, recipient: int) -> Receipt:
        others = [self.disk.marks[member] for member in self.members if member != recipient]
        return Receipt(min(m.delivered for m in others), min(m.read for m in others))


class Phone:
    """A phone can lose its connection, but it never loses data."""

    def __init__(self) -> None:
        self.shown: list[Message] = []  # The messages on the screen. This list is append-only.
        self.sent: list[Send] = []
        self.seqs: dict[int, int] = {}  # By local ID, for the messages that are stored.
        self.own = Watermarks()
        self.others = Watermarks()

    def send(self, text: str) -> Send:
        self.sent.append(Send(len(self.sent), text))
        return self.sent[-1]

    def on_connect(self) -> list[ToServer]:
        """Called on every new connection, and whenever the server has been silent for a while."""
        pending = [frame for frame in self.sent if frame.local_id not in self.seqs]
        return [Resume(self.own.delivered, self.own.read), *pending]

    def on_frame(self, frame: ToPhone) -> Ack | None:
        if isinstance(frame, Message):
            # Accepting only the next number drops duplicates and keeps the order. The server
            # resends a message that arrived too early after the next `Resume`.
            if frame.seq == self.own.delivered + 1:
                self.shown.append(frame)
                self.own.delivered = frame.seq
            return Ack(self.own.delivered, self.own.read)

        if isinstance(frame, Stored):
            self.seqs[frame.local_id] = frame.seq
        else:
            self.others.advance(frame)
        return None

    def read(self) -> Ack:
        self.own.read = self.own.delivered
        return Ack(self.own.delivered, self.own.read)

    def status(self, local_id: int) -> Status:
        """Returns the status of a message that this phone sent."""
        if local_id not in self.seqs:
            return Status.PENDING
        if self.seqs[local_id] <= self.others.read:
            return Status.READ
        if self.seqs[local_id] <= self.others.delivered:
            return Status.DELIVERED
        return Status.SENT
