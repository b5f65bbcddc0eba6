from __future__ import annotations

from dataclasses import dataclass, field

Dot = tuple[str, int]
Context = dict[str, int]


@dataclass
class Entry:
    siblings: dict[Dot, str] = field(default_factory=dict)
    context: Context = field(default_factory=dict)


def not_covered(siblings: dict[Dot, str], context: Context) -> dict[Dot, str]:
    return {
        (replica, counter): value
        for (replica, counter), value in siblings.items()
        if context.get(replica, 0) < counter
    }


def join(a: Context, b: Context) -> Context:
    return {replica: max(a.get(replica, 0), b.get(replica, 0)) for replica in a | b}


class Replica:
    def __init__(self, name: str) -> None:
        self.name = name
        self.entries: dict[str, Entry] = {}

    def get(self, key: str) -> Entry:
        entry = self.entries.get(key, Entry())
        return Entry(dict(entry.siblings), dict(entry.context))

    def put(self, key: str, value: str, seen: Context) -> None:
        self.delete(key, seen)
        entry = self.entries[key]
        counter = entry.context.get(self.name, 0) + 1
        entry.context[self.name] = counter
        entry.siblings[self.name, counter] = value

    def delete(self, key: str, seen: Context) -> None:
        own = self.get(key)
        self.entries[key] = Entry(not_covered(own.siblings, seen), join(own.context, seen))

    def merge(self, key: str, other: Entry) -> None:
        """Merges in an entry that a replica's `get` has returned."""
        own = self.get(key)
        siblings = {dot: value for dot, value in own.siblings.items() if dot in other.siblings}
        siblings |= not_covered(own.siblings, other.context)
        siblings |= not_covered(other.siblings, own.context)
        self.entries[key] = Entry(siblings, join(own.context, other.context))
