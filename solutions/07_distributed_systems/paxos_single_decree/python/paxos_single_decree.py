from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple


class Ballot(NamedTuple):
    """Ballots are tuples, so they compare by round and then by proposer."""

    round: int
    proposer: int


@dataclass(frozen=True)
class Proposal:
    ballot: Ballot
    value: str


@dataclass(frozen=True)
class Promise:
    ballot: Ballot
    accepted: Proposal | None


@dataclass(frozen=True)
class Accepted:
    ballot: Ballot


@dataclass(frozen=True)
class Nack:
    promised: Ballot


@dataclass(frozen=True)
class State:
    promised: Ballot = Ballot(0, 0)
    accepted: Proposal | None = None


class Acceptor:
    def __init__(self, state: State, save: Callable[[State], None]) -> None:
        """`save` writes a state to disk atomically, and `state` is the last one that it wrote.

        If `save` raises `OSError`, let it propagate. The acceptor is then restarted.
        """
        self.state = state
        self.save = save

    def on_prepare(self, ballot: Ballot) -> Promise | Nack:
        if ballot < self.state.promised:
            return Nack(self.state.promised)

        # Save before replying. An acceptor that forgot its promise in a crash could accept an older
        # ballot, and two different values could be chosen.
        self.state = State(ballot, self.state.accepted)
        self.save(self.state)
        return Promise(ballot, self.state.accepted)

    def on_accept(self, proposal: Proposal) -> Accepted | Nack:
        if proposal.ballot < self.state.promised:
            return Nack(self.state.promised)

        # Accepting also counts as promising, because the prepare request may have been lost.
        self.state = State(proposal.ballot, proposal)
        self.save(self.state)
        return Accepted(proposal.ballot)


class Proposer:
    def __init__(self, proposer_id: int, acceptor_count: int, value: str) -> None:
        """A proposer has no disk, so it gets a new ID after a crash."""
        self.quorum = acceptor_count // 2 + 1
        self.own_value = value
        self.highest_round = 0
        self.ballot = Ballot(0, proposer_id)
        self.promises: dict[int, Proposal | None] = {}
        self.proposed: str | None = None
        self.accepted_by: set[int] = set()

    def start(self) -> Ballot:
        """Returns a new ballot, which the tests send to the acceptors' `on_prepare`."""
        self.highest_round += 1
        self.ballot = Ballot(self.highest_round, self.ballot.proposer)

        # Replies to an earlier ballot must not count toward this one's quorum.
        self.promises.clear()
        self.proposed = None
        self.accepted_by.clear()
        return self.ballot

    def on_nack(self, nack: Nack) -> None:
        self.highest_round = max(self.highest_round, nack.promised.round)

    def on_promise(self, acceptor: int, promise: Promise) -> Proposal | None:
        """If this returns a proposal, the tests send it to the acceptors' `on_accept`."""
        if promise.ballot != self.ballot or self.proposed is not None:
            return None

        # Promises are stored by acceptor, so a duplicate doesn't count twice.
        self.promises[acceptor] = promise.accepted
        if len(self.promises) < self.quorum:
            return None

        # Any two majorities overlap. If a value has already been chosen, it is therefore the one
        # with the highest ballot in these promises, and the proposer has to adopt it.
        reported = [proposal for proposal in self.promises.values() if proposal is not None]
        newest = max(reported, key=lambda proposal: proposal.ballot, default=None)
        self.proposed = self.own_value if newest is None else newest.value
        return Proposal(self.ballot, self.proposed)

    def on_accepted(self, acceptor: int, accepted: Accepted) -> str | None:
        if accepted.ballot != self.ballot or acceptor in self.accepted_by:
            return None

        self.accepted_by.add(acceptor)

        # The value is chosen as soon as a majority has accepted this ballot. Comparing with `==`
        # reports it only once, whereas `>=` would report it again for every later acceptor.
        if len(self.accepted_by) == self.quorum:
            return self.proposed
        return None
