from functools import cmp_to_key


class Solution:
    def largestNumber(self, nums: list[int]) -> str:
        def compare(a: str, b: str) -> int:
            if a + b == b + a:
                return 0
            return -1 if a + b > b + a else 1

        texts = sorted(map(str, nums), key=cmp_to_key(compare))
        return "".join(texts).lstrip("0") or "0"
