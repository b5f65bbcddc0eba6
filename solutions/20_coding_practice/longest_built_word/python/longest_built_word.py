class Solution:
    def longestWord(self, words: list[str]) -> str:
        buildable, best = {""}, ""
        for word in sorted(words):  # A word sorts after all of its prefixes.
            if word[:-1] in buildable:
                buildable.add(word)
                if len(word) > len(best):
                    best = word
        return best
