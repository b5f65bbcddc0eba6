from typing import Any

WORD = "$"  # The key under which a trie node stores the word that ends there.


class Solution:
    def findWords(self, board: list[list[str]], words: list[str]) -> list[str]:
        trie: dict[str, Any] = {}
        for word in words:
            node = trie
            for letter in word:
                node = node.setdefault(letter, {})
            node[WORD] = word

        unused = {(r, c): letter for r, row in enumerate(board) for c, letter in enumerate(row)}
        found: list[str] = []

        def search(r: int, c: int, parent: dict[str, Any]) -> None:
            if unused.get((r, c)) not in parent:
                return
            letter = unused.pop((r, c))
            node = parent[letter]
            if WORD in node:
                found.append(node.pop(WORD))
            for row, column in (r - 1, c), (r + 1, c), (r, c - 1), (r, c + 1):
                search(row, column, node)
            unused[r, c] = letter
            if not node:
                del parent[letter]  # Every word in this branch has been found.

        for r, c in list(unused):
            search(r, c, trie)
        return found
