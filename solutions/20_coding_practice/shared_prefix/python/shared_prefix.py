class Solution:
    def longestCommonPrefix(self, strs: list[str]) -> str:
        length = 0
        for letters in zip(*strs):  # zip stops at the end of the shortest word.
            if len(set(letters)) > 1:
                break
            length += 1
        return strs[0][:length]
