class Solution:
    def nextGreaterElement(self, nums1: list[int], nums2: list[int]) -> list[int]:
        greater = {}
        waiting: list[int] = []  # Decreasing from bottom to top.
        for value in nums2:
            while waiting and waiting[-1] < value:
                greater[waiting.pop()] = value
            waiting.append(value)
        return [greater.get(value, -1) for value in nums1]
