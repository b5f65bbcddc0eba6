"""Raft, after Figure 2 of "In Search of an Understandable Consensus Algorithm".

Names and section numbers are those of the paper (Ongaro and Ousterhout, 2014).
"""

from __future__ import annotations

import json

from host import Host, Json
from log import Entry, Log, Snapshot

FOLLOWER, CANDIDATE, LEADER = "follower", "candidate", "leader"

HEARTBEAT_INTERVAL_MS = 100
# Each election timeout is between this and twice this.
ELECTION_TIMEOUT_MS = 300
MAX_ENTRIES_PER_MESSAGE = 64


class Raft:
    def __init__(self, host: Host, nodes: list[str], storage: dict[str, str]) -> None:
        self.host = host
        self.peers = [node for node in nodes if node != host.id]
        self.majority = len(nodes) // 2 + 1

        # Persistent state.
        self.current_term = 0
        self.voted_for: str | None = None
        if "vote" in storage:
            self.current_term, self.voted_for = json.loads(storage["vote"])
        self.log = Log(host, storage)

        # Volatile state.
        self.role = FOLLOWER
        self.leader: str | None = None
        # When a leader's next heartbeat is due, or any other node's election.
        self.deadline = 0
        self.votes: set[str] = set()
        self.commit_index = self.log.snapshot.last_index
        self.next_index: dict[str, int] = {}
        self.match_index: dict[str, int] = {}
        # Where each peer's latest retransmission began, and when it counts as lost.
        self.resent: dict[str, tuple[int, int]] = {}

    # Events

    def on_start(self) -> None:
        if self.peers:
            self.reset_election_timer()
        else:
            self.start_election()

    def on_timer(self) -> None:
        if self.host.now < self.deadline:
            return
        if self.role == LEADER:
            self.broadcast_append_entries()
        else:
            self.start_election()

    def on_message(self, sender: str, message: Json) -> None:
        if message["term"] > self.current_term:
            self.enter_term(message["term"], voted_for=None)
            self.become_follower(leader=None)

        kind = message["type"]
        if kind == "request_vote":
            self.on_request_vote(sender, message)
        elif kind == "append_entries":
            self.on_append_entries(sender, message)
        elif kind == "install_snapshot":
            self.on_install_snapshot(sender, message)
        elif message["term"] < self.current_term:
            return  # A response from an earlier term says nothing about this one.
        elif kind == "vote" and self.role == CANDIDATE:
            self.on_vote(sender, message)
        elif kind == "accepted" and self.role == LEADER:
            self.on_accepted(sender, message)
        elif kind == "rejected" and self.role == LEADER:
            self.on_rejected(sender, message)

    def send(self, to: str, kind: str, **fields: object) -> None:
        self.host.send(to, {"type": kind, "term": self.current_term, **fields})

    # Terms and roles (section 5.1)

    def enter_term(self, term: int, voted_for: str | None) -> None:
        self.current_term = term
        self.voted_for = voted_for
        self.store_term_and_vote()

    def store_term_and_vote(self) -> None:
        self.host.store("vote", json.dumps([self.current_term, self.voted_for]))

    def become_follower(self, leader: str | None) -> None:
        # Only a leader has no election timer running. If a higher term restarted
        # it, a candidate that can't win could hold back the nodes that can.
        if self.role == LEADER:
            self.reset_election_timer()
        if leader is not None and leader != self.leader:
            self.host.log(f"following {leader} in term {self.current_term}")
        self.role = FOLLOWER
        self.leader = leader

    def become_leader(self) -> None:
        self.host.log(f"won term {self.current_term} with {sorted(self.votes)}")
        self.role = LEADER
        self.leader = self.host.id
        self.next_index = {peer: self.log.last_index + 1 for peer in self.peers}
        self.match_index = {peer: 0 for peer in self.peers}
        # Committing a no-op also commits whatever earlier leaders left (section 8).
        self.propose(None)

    # Leader election (section 5.2)

    def reset_election_timer(self) -> None:
        jitter = self.host.random % ELECTION_TIMEOUT_MS
        self.deadline = self.host.now + ELECTION_TIMEOUT_MS + jitter

    def start_election(self) -> None:
        self.enter_term(self.current_term + 1, voted_for=self.host.id)
        self.role = CANDIDATE
        self.leader = None
        self.votes = {self.host.id}
        self.reset_election_timer()
        for peer in self.peers:
            self.send(
                peer,
                "request_vote",
                last_log_index=self.log.last_index,
                last_log_term=self.log.last_term,
            )
        if len(self.votes) >= self.majority:
            self.become_leader()

    def on_request_vote(self, candidate: str, message: Json) -> None:
        # The election restriction (section 5.4.1): terms first, then lengths.
        theirs = (message["last_log_term"], message["last_log_index"])
        up_to_date = theirs >= (self.log.last_term, self.log.last_index)
        can_vote = self.voted_for in (None, candidate)
        granted = message["term"] == self.current_term and can_vote and up_to_date
        if granted:
            self.voted_for = candidate
            self.store_term_and_vote()
            self.reset_election_timer()
        self.send(candidate, "vote", granted=granted)

    def on_vote(self, voter: str, message: Json) -> None:
        if message["granted"]:
            self.votes.add(voter)
        if len(self.votes) >= self.majority:
            self.become_leader()

    # Log replication on the leader (section 5.3)

    def propose(self, request: Json | None) -> None:
        self.log.append(Entry(self.current_term, request))
        self.broadcast_append_entries()
        self.advance_commit_index()

    def broadcast_append_entries(self) -> None:
        self.deadline = self.host.now + HEARTBEAT_INTERVAL_MS
        for peer in self.peers:
            self.replicate_to(peer)

    def replicate_to(self, peer: str) -> None:
        prev_index = self.next_index[peer] - 1
        if prev_index < self.log.snapshot.last_index:
            self.send(peer, "install_snapshot", snapshot=self.log.snapshot)
            self.next_index[peer] = self.log.snapshot.last_index + 1
            return
        entries = self.log.entries_from(prev_index + 1, MAX_ENTRIES_PER_MESSAGE)
        # Pipelining: each entry is sent once, without waiting for a response. If it
        # is lost, the peer rejects the next message.
        self.next_index[peer] += len(entries)
        self.send(
            peer,
            "append_entries",
            prev_log_index=prev_index,
            prev_log_term=self.log.term_at(prev_index),
            entries=entries,
            leader_commit=self.commit_index,
        )

    def on_accepted(self, peer: str, message: Json) -> None:
        # Responses can be duplicated or reordered, so each names its own index.
        index = message["match_index"]
        if index <= self.match_index[peer]:
            return
        self.match_index[peer] = index
        self.next_index[peer] = max(self.next_index[peer], index + 1)
        self.advance_commit_index()
        # A peer that is far behind shouldn't wait a heartbeat for each batch.
        if self.next_index[peer] <= self.log.last_index:
            self.replicate_to(peer)

    def on_rejected(self, peer: str, message: Json) -> None:
        index = max(message["retry_from"], self.match_index[peer] + 1)
        # One loss makes the peer reject every message in flight. Resend only once.
        resent_from, until = self.resent.get(peer, (0, 0))
        if index == resent_from and self.host.now < until:
            return
        if index < self.next_index[peer]:
            self.resent[peer] = (index, self.host.now + HEARTBEAT_INTERVAL_MS)
            self.next_index[peer] = index
            self.replicate_to(peer)

    def advance_commit_index(self) -> None:
        matches = sorted([self.log.last_index, *self.match_index.values()])
        index = matches[-self.majority]
        # An entry from an earlier term can be overwritten even though a majority
        # has it (Figure 8). It only commits along with an entry of this term.
        if index > self.commit_index and self.log.term_at(index) == self.current_term:
            self.commit_index = index

    # Log replication on a follower (section 5.3)

    def accept_leader(self, leader: str, message: Json) -> bool:
        """Follows the sender, or tells it that its term is over."""
        if message["term"] < self.current_term:
            self.send(leader, "stale_term")
            return False
        self.become_follower(leader)
        self.reset_election_timer()
        return True

    def on_append_entries(self, leader: str, message: Json) -> None:
        if not self.accept_leader(leader, message):
            return
        index = message["prev_log_index"]
        if index < self.log.snapshot.last_index:
            # Whatever the snapshot covers is committed, so the leader has it too.
            self.send(leader, "accepted", match_index=self.log.snapshot.last_index)
            return
        if not self.log.contains(index, message["prev_log_term"]):
            self.send(leader, "rejected", retry_from=self.first_doubtful_index(index))
            return

        for term, request in message["entries"]:
            index += 1
            # Only a conflict truncates the log. A delayed message must not remove
            # entries that this node has acknowledged since.
            if not self.log.contains(index, term):
                self.log.truncate(index)
                self.log.append(Entry(term, request))
        # Entries after `index` may still differ from the leader's.
        self.commit_index = max(self.commit_index, min(message["leader_commit"], index))
        self.send(leader, "accepted", match_index=index)

    def first_doubtful_index(self, mismatch: int) -> int:
        """Backtracks over a whole term at once, instead of one entry per round trip."""
        if mismatch > self.log.last_index:
            return self.log.last_index + 1
        index, term = mismatch, self.log.term_at(mismatch)
        while index - 1 > self.commit_index and self.log.term_at(index - 1) == term:
            index -= 1
        return index

    # Log compaction (section 7)

    def on_install_snapshot(self, leader: str, message: Json) -> None:
        if not self.accept_leader(leader, message):
            return
        snapshot = Snapshot(*message["snapshot"])
        # A delayed snapshot must not take the state machine back in time.
        if snapshot.last_index > self.commit_index:
            self.host.log(f"installing a snapshot through {snapshot.last_index}")
            self.log.compact(snapshot)
            self.commit_index = snapshot.last_index
        self.send(leader, "accepted", match_index=snapshot.last_index)
