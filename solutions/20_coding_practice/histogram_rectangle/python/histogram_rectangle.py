class Solution:
    def largestRectangleArea(self, heights: list[int]) -> int:
        largest = 0
        stack: list[tuple[int, int]] = []  # (start, height), with increasing heights.
        for i, height in enumerate(heights + [0]):  # The final 0 pops every bar.
            start = i
            while stack and stack[-1][1] >= height:
                start, taller = stack.pop()
                largest = max(largest, taller * (i - start))
            stack.append((start, height))
        return largest
