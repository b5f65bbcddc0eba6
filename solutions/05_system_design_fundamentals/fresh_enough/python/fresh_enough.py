from __future__ import annotations

from dataclasses import dataclass


@dataclass
class Session:
    seen: int = 0  # The highest log position that the user has written or read.


def route(session: Session, replicas: list[int]) -> int | None:
    for index, position in enumerate(replicas):
        if position >= session.seen:
            session.seen = position
            return index
    return None
