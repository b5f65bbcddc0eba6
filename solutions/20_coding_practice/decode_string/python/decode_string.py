class Solution:
    def decodeString(self, s: str) -> str:
        output: list[str] = []
        groups: list[tuple[int, int]] = []  # Each open group's start in the output, and its count.
        count = 0
        for char in s:
            if char.isdigit():
                count = count * 10 + int(char)
            elif char == "[":
                groups.append((len(output), count))
                count = 0
            elif char == "]":
                start, times = groups.pop()
                if times > 1:
                    output += output[start:] * (times - 1)
            else:
                output.append(char)
        return "".join(output)
