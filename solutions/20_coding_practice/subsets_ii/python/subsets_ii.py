class Solution:
    def subsetsWithDup(self, nums: list[int]) -> list[list[int]]:
        items = sorted(nums)
        subsets: list[list[int]] = []
        chosen: list[int] = []

        def search(start: int) -> None:
            subsets.append(chosen.copy())
            for i in range(start, len(items)):
                # An equal sibling has already produced the same subsets.
                if i > start and items[i] == items[i - 1]:
                    continue
                chosen.append(items[i])
                search(i + 1)
                chosen.pop()

        search(0)
        return subsets
