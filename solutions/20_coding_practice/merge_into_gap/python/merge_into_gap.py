class Solution:
    def merge(self, nums1: list[int], m: int, nums2: list[int], n: int) -> None:
        while n > 0:  # Once nums2 is used up, the rest of nums1 is already in place.
            if m > 0 and nums1[m - 1] > nums2[n - 1]:
                m -= 1
                nums1[m + n] = nums1[m]
            else:
                n -= 1
                nums1[m + n] = nums2[n]
