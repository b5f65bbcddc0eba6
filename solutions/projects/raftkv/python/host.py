"""The node's view of the outside world. Effects are collected, not performed."""

from __future__ import annotations

import sys
from typing import Any

Json = dict[str, Any]


class Host:
    def __init__(self, node_id: str) -> None:
        self.id = node_id
        # The time and the random number of the current event.
        self.now = 0
        self.random = 0
        self.output: Json = {}

    def take_output(self) -> Json:
        """Returns the effects of the current event, and starts over."""
        output, self.output = self.output, {}
        return output

    def reply(self, client: str, seq: int, value: str | None) -> None:
        self.add("reply", {"client": client, "seq": seq, "value": value})

    def redirect(self, client: str, seq: int, leader: str | None) -> None:
        error = {"error": "not_leader", "leader": leader}
        self.add("reply", {"client": client, "seq": seq, **error})

    def send(self, to: str, body: Json) -> None:
        self.add("send", {"to": to, "body": body})

    def store(self, key: str, value: str | None) -> None:
        """Writes a key, or deletes it if `value` is None.

        An event's writes are atomic, and on disk before its messages are sent.
        """
        self.output.setdefault("store", {})[key] = value

    def report_applied(self, index: int, client: str, seq: int) -> None:
        self.add("applied", {"index": index, "client": client, "seq": seq})

    def log(self, text: str) -> None:
        print(text, file=sys.stderr)

    def add(self, field: str, item: Json) -> None:
        self.output.setdefault(field, []).append(item)
