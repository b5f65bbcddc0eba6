class Solution:
    def exclusiveTime(self, n: int, logs: list[str]) -> list[int]:
        totals = [0] * n
        stack: list[int] = []
        previous = 0
        for log in logs:
            function, event, timestamp = log.split(":")
            now = int(timestamp) + (1 if event == "end" else 0)
            if stack:
                totals[stack[-1]] += now - previous
            previous = now
            if event == "start":
                stack.append(int(function))
            else:
                stack.pop()
        return totals
