class Solution:
    def findMedianSortedArrays(self, nums1: list[int], nums2: list[int]) -> float:
        def kth(k: int) -> int:
            """Returns the kth smallest value, counting from 1."""
            # Search for how many of the k smallest values come from nums1.
            low, high = max(0, k - len(nums2)), min(k, len(nums1))
            while low < high:
                i = (low + high) // 2
                if nums1[i] < nums2[k - i - 1]:
                    low = i + 1
                else:
                    high = i
            if low == 0:
                return nums2[k - 1]
            if low == k:
                return nums1[k - 1]
            return max(nums1[low - 1], nums2[k - low - 1])

        total = len(nums1) + len(nums2)
        return (kth((total + 1) // 2) + kth(total // 2 + 1)) / 2
