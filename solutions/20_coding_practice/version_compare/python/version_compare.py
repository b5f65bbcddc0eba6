def components(version: str) -> list[int]:
    numbers = [int(part) for part in version.split(".")]
    while numbers and numbers[-1] == 0:
        numbers.pop()
    return numbers


class Solution:
    def compareVersion(self, version1: str, version2: str) -> int:
        a, b = components(version1), components(version2)
        if a == b:
            return 0
        return -1 if a < b else 1
