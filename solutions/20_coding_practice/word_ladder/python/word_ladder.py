from collections import deque
from string import ascii_lowercase


class Solution:
    def ladderLength(self, beginWord: str, endWord: str, wordList: list[str]) -> int:
        unvisited = set(wordList) - {beginWord}
        queue = deque([(beginWord, 1)])
        while queue:
            word, length = queue.popleft()
            if word == endWord:
                return length
            for i in range(len(word)):
                prefix, suffix = word[:i], word[i + 1 :]
                for letter in ascii_lowercase:
                    neighbor = prefix + letter + suffix
                    if neighbor in unvisited:
                        unvisited.remove(neighbor)
                        queue.append((neighbor, length + 1))
        return 0
