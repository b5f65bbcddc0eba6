"""The state machine. The same requests in the same order lead to the same state."""

from __future__ import annotations

from host import Json


class KeyValueStore:
    def __init__(self) -> None:
        self.values: dict[str, str] = {}
        # Each client's latest `seq` and its result. One is enough, because a client
        # has only one request outstanding.
        self.sessions: dict[str, tuple[int, str | None]] = {}

    def has_executed(self, client: str, seq: int) -> bool:
        return client in self.sessions and seq <= self.sessions[client][0]

    def execute(self, request: Json) -> None:
        """Runs a request, and records its result in the client's session."""
        self.sessions[request["client"]] = (request["seq"], self.run(request))

    def run(self, request: Json) -> str | None:
        op, key = request["op"], request["key"]
        if op == "put":
            self.values[key] = request["value"]
            return None
        if op == "append":
            self.values[key] = self.values.get(key, "") + request["value"]
        return self.values.get(key)

    def snapshot(self) -> Json:
        """Returns a copy of the state, which later requests don't change."""
        return {"values": dict(self.values), "sessions": dict(self.sessions)}

    def restore(self, snapshot: Json) -> None:
        self.values = dict(snapshot["values"])
        self.sessions = {
            client: (seq, result)
            for client, (seq, result) in snapshot["sessions"].items()
        }
