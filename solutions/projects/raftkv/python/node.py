"""One node: connects clients, Raft and the key-value store."""

from host import Host, Json
from kv import KeyValueStore
from log import Snapshot
from raft import LEADER, Raft

# The node takes a snapshot whenever it has applied this many more entries.
SNAPSHOT_INTERVAL = 20


class Node:
    def __init__(self, start: Json) -> None:
        """Creates the node from its first event, which `handle` then receives too."""
        self.host = Host(start["id"])
        self.raft = Raft(self.host, start["nodes"], start["storage"])
        self.kv = KeyValueStore()
        self.last_applied = 0
        # For each client that is waiting for this node, the `seq` of its request.
        self.waiting: dict[str, int] = {}

    def handle(self, event: Json) -> Json:
        """Returns the node's output for one event."""
        self.host.now = event["now"]
        self.host.random = event["random"]
        if event["type"] == "start":
            self.raft.on_start()
        elif event["type"] == "timer":
            self.raft.on_timer()
        elif event["type"] == "message":
            self.raft.on_message(event["from"], event["body"])
        elif event["type"] == "request":
            self.on_request(event)
        self.restore_snapshot()
        self.apply_committed()
        self.compact_log()

        output = self.host.take_output()
        output["term"] = self.raft.current_term
        output["role"] = self.raft.role
        output["wake"] = self.raft.deadline
        return output

    def on_request(self, event: Json) -> None:
        client, seq = event["client"], event["seq"]
        if self.raft.role != LEADER:
            self.host.redirect(client, seq, self.raft.leader)
            return
        # Reads go through the log too. A deposed leader can't commit one, so it
        # never replies with a stale value.
        fields = ("client", "seq", "op", "key", "value")
        self.raft.propose({name: event[name] for name in fields if name in event})
        # A delayed copy of an old request must not displace the current one.
        self.waiting[client] = max(self.waiting.get(client, 0), seq)

    def apply_committed(self) -> None:
        while self.last_applied < self.raft.commit_index:
            self.last_applied += 1
            request = self.raft.log.entry(self.last_applied).request
            if request is not None:
                self.apply(request)

    def apply(self, request: Json) -> None:
        client, seq = request["client"], request["seq"]
        # A retry can put a request in the log twice. Every node skips the same
        # duplicates, because the sessions are part of the replicated state.
        if not self.kv.has_executed(client, seq):
            self.kv.execute(request)
            self.host.report_applied(self.last_applied, client, seq)
        # Match the request and not its index, which another leader may have reused.
        latest_seq, result = self.kv.sessions[client]
        if self.waiting.get(client) == seq == latest_seq:
            del self.waiting[client]
            self.host.reply(client, seq, result)

    def restore_snapshot(self) -> None:
        """Loads a snapshot that is ahead of the store: from disk, or from a leader."""
        snapshot = self.raft.log.snapshot
        if snapshot.last_index > self.last_applied:
            self.kv.restore(snapshot.data)
            self.last_applied = snapshot.last_index

    def compact_log(self) -> None:
        log = self.raft.log
        if self.last_applied - log.snapshot.last_index >= SNAPSHOT_INTERVAL:
            term = log.term_at(self.last_applied)
            log.compact(Snapshot(self.last_applied, term, self.kv.snapshot()))
