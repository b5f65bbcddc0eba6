class Solution:
    def combinationSum(self, candidates: list[int], target: int) -> list[list[int]]:
        sizes = sorted(candidates)
        found: list[list[int]] = []
        chosen: list[int] = []

        def search(start: int, remaining: int) -> None:
            if remaining == 0:
                found.append(chosen.copy())
                return
            for i in range(start, len(sizes)):
                if sizes[i] > remaining:
                    break
                chosen.append(sizes[i])
                search(i, remaining - sizes[i])  # The same size may be used again.
                chosen.pop()

        search(0, target)
        return found
