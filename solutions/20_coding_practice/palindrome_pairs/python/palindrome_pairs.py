class Solution:
    def palindromePairs(self, words: list[str]) -> list[list[int]]:
        index_of_reversed = {word[::-1]: i for i, word in enumerate(words)}
        pairs = []
        for i, word in enumerate(words):
            for cut in range(len(word) + 1):
                left, right = word[:cut], word[cut:]
                j = index_of_reversed.get(left, i)
                if j != i and right == right[::-1]:
                    pairs.append([i, j])
                # With an empty left part, the partner's own turn finds the same pair.
                j = index_of_reversed.get(right, i)
                if left and j != i and left == left[::-1]:
                    pairs.append([j, i])
        return pairs
