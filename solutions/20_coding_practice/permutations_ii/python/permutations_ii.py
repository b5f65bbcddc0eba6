class Solution:
    def permuteUnique(self, nums: list[int]) -> list[list[int]]:
        items = sorted(nums)
        used = [False] * len(items)
        found: list[list[int]] = []
        chosen: list[int] = []

        def search() -> None:
            if len(chosen) == len(items):
                found.append(chosen.copy())
                return
            for i, item in enumerate(items):
                # Equal items are used from left to right, so each permutation has one path.
                if used[i] or (i > 0 and item == items[i - 1] and not used[i - 1]):
                    continue
                used[i] = True
                chosen.append(item)
                search()
                chosen.pop()
                used[i] = False

        search()
        return found
