from __future__ import annotations


class TtlCache:
    def __init__(self, ttl: int) -> None:
        self.ttl = ttl
        # Maps each key to its value and its expiration time.
        self.entries: dict[str, tuple[str, int]] = {}

    def put(self, key: str, value: str, now: int) -> None:
        self.entries[key] = (value, now + self.ttl)

    def get(self, key: str, now: int) -> str | None:
        if key not in self.entries:
            return None
        value, expires = self.entries[key]
        return value if now < expires else None
