class Solution:
    def findAll(self, text: list[int], pattern: list[int]) -> list[int]:
        # fallback[k] is the length of the longest proper prefix of pattern[:k] that is its suffix.
        fallback = [0, 0]

        def advance(matched: int, byte: int) -> int:
            while matched and pattern[matched] != byte:
                matched = fallback[matched]
            return matched + 1 if pattern[matched] == byte else 0

        for i in range(1, len(pattern)):
            fallback.append(advance(fallback[i], pattern[i]))

        starts = []
        matched = 0
        for end, byte in enumerate(text, start=1):
            matched = advance(matched, byte)
            if matched == len(pattern):
                starts.append(end - matched)
                matched = fallback[-1]
        return starts
