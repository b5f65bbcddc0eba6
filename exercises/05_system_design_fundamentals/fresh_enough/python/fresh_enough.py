"""Route replica reads for read-your-writes consistency

A user changes her name and reloads the page. A lagging follower serves the read, and her old name
reappears. Followers should serve reads, but only if they have caught up far enough for that user.

Implement `route`. `replicas` holds the log position of each reachable replica, in order of
preference: the least loaded follower first and the leader last.

1. Return the index of the first replica whose position is at least `session.seen`.
2. The user has now seen everything that replica has applied, so set `session.seen` to its position.
3. If no replica has caught up far enough, return `None` without changing the session.

Example: `seen` is 5, and the replicas are at positions 2, 7, 5 and 9. The read goes to index 1, and
`seen` becomes 7.

Before you start: without rule 2, what could go wrong for a user who never writes anything?

How it's tested: the tests run examples for each rule, and compare random inputs with a model.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass
class Session:
    seen: int = 0  # The highest log position that the user has written or read.


def route(session: Session, replicas: list[int]) -> int | None:
    raise NotImplementedError("step 1: find the replica and record its position")
