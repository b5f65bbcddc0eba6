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
    received = [response for response in responses if response is not None]
    if len(received) * 2 <= len(responses):
        raise Unavailable
    return max(received, key=lambda response: (response.counter, response.writer))
