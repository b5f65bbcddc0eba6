from collections import deque
from typing import Any

END = "$"  # A trie node has this key if a reversed word ends there.


class StreamChecker:
    def __init__(self, words: list[str]) -> None:
        self.trie: dict[str, Any] = {}
        for word in words:
            node = self.trie
            for letter in reversed(word):
                node = node.setdefault(letter, {})
            node[END] = True
        self.recent: deque[str] = deque(maxlen=max(map(len, words)))

    def query(self, letter: str) -> bool:
        self.recent.appendleft(letter)
        node = self.trie
        for previous in self.recent:
            if previous not in node:
                return False
            node = node[previous]
            if END in node:
                return True
        return False
