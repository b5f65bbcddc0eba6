class Solution:
    def partition(self, s: str) -> list[list[str]]:
        found: list[list[str]] = []
        chosen: list[str] = []

        def search(start: int) -> None:
            if start == len(s):
                found.append(chosen.copy())
                return
            for end in range(start + 1, len(s) + 1):
                part = s[start:end]
                if part == part[::-1]:
                    chosen.append(part)
                    search(end)
                    chosen.pop()

        search(0)
        return found
