from __future__ import annotations

from dataclasses import dataclass

from score_storage import Lru, Store


class WriteThrough:
    def __init__(self, store: Store, capacity: int) -> None:
        self.store = store
        self.lru = Lru(capacity)

    def get(self, key: str) -> int | None:
        cached = self.lru.get(key)
        if cached is not None:
            return cached

        value = self.store.read(key)
        if value is not None:
            self.lru.put(key, value)
        return value

    def put(self, key: str, value: int) -> None:
        # Store first, so that the cache never serves a value whose write failed.
        self.store.write(key, value)
        self.lru.put(key, value)


@dataclass(frozen=True)
class Write:
    """A value that still has to be written to the store."""

    key: str
    value: int
    version: int  # You choose this number. It is passed back unchanged to `confirm`.


class WriteBack:
    def __init__(self, store: Store, capacity: int) -> None:
        self.store = store
        self.lru = Lru(capacity)
        # A dict keeps insertion order, and assigning to an existing key doesn't move it.
        self.dirty: dict[str, Write] = {}
        self.puts = 0

    def dirty_keys(self) -> set[str]:
        """Returns the keys whose latest put a crash could lose."""
        return set(self.dirty)

    def put(self, key: str, value: int) -> None:
        # Cache first, because an eviction can fail, and the key must not be dirty in that case.
        self._cache(key, value)
        self.puts += 1
        self.dirty[key] = Write(key, value, self.puts)

    def get(self, key: str) -> int | None:
        cached = self.lru.get(key)
        if cached is not None:
            return cached

        value = self.store.read(key)
        if value is not None:
            self._cache(key, value)
        return value

    def next_write(self) -> Write | None:
        """Returns the write that the flusher should send next, or `None` if no key is dirty."""
        return next(iter(self.dirty.values()), None)

    def confirm(self, write: Write) -> None:
        """Records that the store has accepted a write. It is never called for a failed one."""
        # This compares versions too. After a newer put, the key has to stay dirty.
        if self.dirty.get(write.key) == write:
            del self.dirty[write.key]

    def _cache(self, key: str, value: int) -> None:
        """Caches a value, first flushing any dirty entry that it would evict."""
        victim = self.lru.victim(key)
        if victim is not None and victim in self.dirty:
            # The cache has the only copy, so forget it only after the write has succeeded.
            self.store.write(victim, self.dirty[victim].value)
            del self.dirty[victim]

        self.lru.put(key, value)
