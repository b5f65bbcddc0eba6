"""The members of the chat, which all threads share."""

import threading

from outbox import Outbox


class Room:
    """Each method holds the lock throughout, so all members see the same order."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._members: dict[bytes, Outbox] = {}

    def join(self, name: bytes, outbox: Outbox) -> bool:
        """Add a member, or return False if the name is taken."""
        with self._lock:
            if name in self._members:
                return False
            self._members[name] = outbox
            outbox.send(b"* welcome, %s\n" % name)
            self._broadcast(name, b"* %s joined\n" % name)
            return True

    def leave(self, name: bytes) -> None:
        with self._lock:
            del self._members[name]
            self._broadcast(name, b"* %s left\n" % name)

    def say(self, name: bytes, text: bytes) -> None:
        with self._lock:
            self._broadcast(name, b"%s: %s\n" % (name, text))

    def send_names(self, outbox: Outbox) -> None:
        with self._lock:
            outbox.send(b" ".join([b"* online:", *sorted(self._members)]) + b"\n")

    def _broadcast(self, sender: bytes, line: bytes) -> None:
        for name, outbox in self._members.items():
            if name != sender:
                outbox.send(line)
