import heapq
from collections import Counter


class Solution:
    def topKFrequent(self, words: list[str], k: int) -> list[str]:
        counts = Counter(words)
        # `nsmallest` keeps a heap of the k best words so far, with the worst on top.
        return heapq.nsmallest(k, counts, key=lambda word: (-counts[word], word))
