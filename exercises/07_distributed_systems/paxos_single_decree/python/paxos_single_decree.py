"""Single-decree Paxos

Three machines each want to sell the last seat to a different customer, and there is no leader to
ask. Implement the acceptor and proposer roles of Paxos (Lamport, "Paxos Made Simple", section 2.2)
so that all of them learn the same value. The tests are the network: they deliver messages late,
twice or never, and call `start` again after a timeout. Any string is a valid value.

The acceptor:

1. In both methods, a ballot lower than `promised` gets a `Nack` and changes nothing.
2. In both methods, any other ballot becomes the new `promised`.
3. `on_prepare` then returns a `Promise` with the most recently accepted proposal.
4. `on_accept` then records the proposal and returns `Accepted`, even without a prior `on_prepare`.
5. Every change must be saved before the response is returned, in a single call to `save`.

The proposer:

6. `start` begins a ballot whose round is 1 greater than the highest round that the proposer has
   used or seen in a `Nack`, or 1 if there is none.
7. Only responses for the proposer's latest ballot count. A `Nack` doesn't end that ballot.
8. `on_promise` returns a proposal once per ballot, when more than half of the acceptors have
   promised.
9. Its value comes from the proposal with the highest ballot that those promises report. If they
   report none, it is the proposer's own value.
10. `on_accepted` returns that value once per ballot, when more than half of the acceptors have
    accepted it. The value is now chosen.

Example with three acceptors: proposer 1 wants "milk" and starts `Ballot(1, 1)`. Acceptor 2 promises
and has accepted nothing, so `on_promise` returns `None`. Acceptor 0 promises and has accepted "tea"
in `Ballot(1, 0)`, so it returns `Proposal(Ballot(1, 1), "tea")`.

Before you start: only one acceptor reported "tea". Could that value have been chosen already?

How it's tested: the tests run scenarios for each rule and send an acceptor every sequence of three
requests. Then three proposers compete on an unreliable network while acceptors restart.
"""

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
        raise NotImplementedError("step 1: reject the ballot, or promise it")

    def on_accept(self, proposal: Proposal) -> Accepted | Nack:
        raise NotImplementedError("step 2: reject the proposal, or accept it")


class Proposer:
    def __init__(self, proposer_id: int, acceptor_count: int, value: str) -> None:
        """A proposer has no disk, so it gets a new ID after a crash."""
        raise NotImplementedError("step 3: store the arguments and the state of the latest ballot")

    def start(self) -> Ballot:
        """Returns a new ballot, which the tests send to the acceptors' `on_prepare`."""
        raise NotImplementedError("step 4: begin a higher ballot")

    def on_nack(self, nack: Nack) -> None:
        raise NotImplementedError("step 5: remember the highest round")

    def on_promise(self, acceptor: int, promise: Promise) -> Proposal | None:
        """If this returns a proposal, the tests send it to the acceptors' `on_accept`."""
        raise NotImplementedError("step 6: collect a majority of promises, and select the value")

    def on_accepted(self, acceptor: int, accepted: Accepted) -> str | None:
        raise NotImplementedError("step 7: collect a majority of acceptances")
