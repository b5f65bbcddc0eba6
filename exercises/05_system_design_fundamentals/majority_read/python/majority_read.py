"""Quorum read from a majority of replicas

You have queried every replica for a value. Only some have responded, and they don't all agree.
Every completed write has reached more than half of the replicas. What do you return to the client?

Implement `read`. `responses` has one entry per replica, with `None` for a replica that didn't
respond.

1. Raise `Unavailable` unless more than half of all replicas have responded.
2. Return the response with the highest `counter` among all responses received.
3. If counters are tied, the response whose `writer` comes later in the alphabet wins. Two responses
   with the same counter and writer always have the same value.

Example with five replicas: two don't respond, two return 10 with counter 1, and one returns 7 with
counter 2. Three out of five have responded, so the result is the response with the 7.

Before you start: in the example, how can the write of 7 be complete when two of the three responses
don't include it?

How it's tested: the tests run examples for each rule and try every combination of four different
responses for up to five replicas.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Versioned:
    value: int
    counter: int  # 0 or greater.
    writer: str  # The replica that accepted the write, from "A" to "Z".


class Unavailable(Exception):
    """Too few replicas have responded."""


def read(responses: list[Versioned | None]) -> Versioned:
    raise NotImplementedError("step 1: check for a quorum, and return the newest response")
