from typing import Any


class Solution:
    def findMaximumXOR(self, nums: list[int]) -> int:
        shifts = range(max(nums).bit_length() - 1, -1, -1)
        trie: dict[int, Any] = {}
        for value in nums:
            node = trie
            for shift in shifts:
                node = node.setdefault(value >> shift & 1, {})

        best = 0
        for value in nums:
            node, distance = trie, 0
            for shift in shifts:
                bit = value >> shift & 1
                # The opposite bit here is worth more than all lower bits together.
                if 1 - bit in node:
                    distance |= 1 << shift
                    bit = 1 - bit
                node = node[bit]
            best = max(best, distance)
        return best
