"""In-memory cache with TTL expiration

Exchange rates come from a slow server, and a rate that is up to a minute old is good enough. So you
cache each response with a time to live (TTL) of one minute.

Implement `TtlCache`. It doesn't read a clock. Instead, every call passes in the current time,
`now`, in seconds. Time never goes backward.

1. `get` returns the value from the key's most recent `put`, or `None` if there wasn't one.
2. Once `ttl` seconds have passed since that `put`, `get` returns `None`.
3. Every `put` resets the key's TTL, even if the value hasn't changed.
4. Each key expires independently.

Example with a TTL of 60: after `put("eur", "1.08", 100)`, `get("eur", 159)` returns "1.08" and
`get("eur", 160)` returns `None`.

Before you start: does an entry have to be removed at the moment it expires?

How it's tested: the tests look up keys in the seconds around their expiration, and compare random
call sequences with a model.
"""

from __future__ import annotations


class TtlCache:
    def __init__(self, ttl: int) -> None:
        self.ttl = ttl
        # Maps each key to its value and its expiration time.
        self.entries: dict[str, tuple[str, int]] = {}

    def put(self, key: str, value: str, now: int) -> None:
        raise NotImplementedError("step 1: store the value with its expiration time")

    def get(self, key: str, now: int) -> str | None:
        raise NotImplementedError("step 2: return the value, unless it has expired")
