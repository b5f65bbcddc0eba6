"""The replicated log, with one storage key per entry. Indexes start at 1."""

from __future__ import annotations

import json
from typing import NamedTuple

from host import Host, Json


class Entry(NamedTuple):
    term: int
    request: Json | None  # None in a leader's no-op


class Snapshot(NamedTuple):
    """The state machine's data after the entry with this index and term."""

    last_index: int
    last_term: int
    data: Json


def encode(value: object) -> str:
    """Returns compact JSON. Escapes would triple the size of non-ASCII text."""
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"))


class Log:
    def __init__(self, host: Host, storage: dict[str, str]) -> None:
        self.host = host
        self.snapshot = Snapshot(0, 0, {})
        if "snapshot" in storage:
            self.snapshot = Snapshot(*json.loads(storage["snapshot"]))
        # The entries after the snapshot.
        self.entries: list[Entry] = []
        while (key := f"log/{self.last_index + 1}") in storage:
            self.entries.append(Entry(*json.loads(storage[key])))

    @property
    def last_index(self) -> int:
        return self.snapshot.last_index + len(self.entries)

    @property
    def last_term(self) -> int:
        return self.term_at(self.last_index)

    def position(self, index: int) -> int:
        """Converts a log index to a position in `entries`."""
        assert index > self.snapshot.last_index, f"entry {index} was compacted"
        return index - self.snapshot.last_index - 1

    def entry(self, index: int) -> Entry:
        return self.entries[self.position(index)]

    def term_at(self, index: int) -> int:
        if index == self.snapshot.last_index:
            return self.snapshot.last_term
        return self.entry(index).term

    def contains(self, index: int, term: int) -> bool:
        return index <= self.last_index and self.term_at(index) == term

    def entries_from(self, index: int, limit: int) -> list[Entry]:
        start = self.position(index)
        return self.entries[start : start + limit]

    def append(self, entry: Entry) -> None:
        self.entries.append(entry)
        self.host.store(f"log/{self.last_index}", encode(entry))

    def truncate(self, index: int) -> None:
        """Deletes the entry at `index` and all that follow it."""
        for deleted in range(index, self.last_index + 1):
            self.host.store(f"log/{deleted}", None)
        del self.entries[self.position(index) :]

    def compact(self, snapshot: Snapshot) -> None:
        """Replaces the entries that a newer snapshot covers."""
        if not self.contains(snapshot.last_index, snapshot.last_term):
            # Any entries after the snapshot are from a history that lost.
            self.truncate(self.snapshot.last_index + 1)
        covered = min(snapshot.last_index, self.last_index)
        for deleted in range(self.snapshot.last_index + 1, covered + 1):
            self.host.store(f"log/{deleted}", None)
        del self.entries[: self.position(snapshot.last_index) + 1]
        self.snapshot = snapshot
        self.host.store("snapshot", encode(snapshot))
