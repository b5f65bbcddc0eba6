class Solution:
    def productExceptSelf(self, nums: list[int]) -> list[int]:
        products = []
        prefix = suffix = 1
        for value in nums:
            products.append(prefix)
            prefix *= value
        for i in reversed(range(len(nums))):
            products[i] *= suffix
            suffix *= nums[i]
        return products
