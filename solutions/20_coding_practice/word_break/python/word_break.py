from typing import Any

END = "$"  # A trie node has this key if a word ends there.


class Solution:
    def wordBreak(self, s: str, wordDict: list[str]) -> bool:
        trie: dict[str, Any] = {}
        for word in wordDict:
            node = trie
            for letter in word:
                node = node.setdefault(letter, {})
            node[END] = True

        reachable = [True] + [False] * len(s)
        for start in range(len(s)):
            if not reachable[start]:
                continue
            node = trie
            for i in range(start, len(s)):
                if s[i] not in node:
                    break
                node = node[s[i]]
                if END in node:
                    reachable[i + 1] = True
        return reachable[-1]
