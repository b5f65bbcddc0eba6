from collections import deque


class Logger:
    def __init__(self) -> None:
        self.blocked: set[str] = set()
        self.printed: deque[tuple[int, str]] = deque()  # Oldest first.

    def shouldPrintMessage(self, timestamp: int, message: str) -> bool:
        while self.printed and self.printed[0][0] + 10 <= timestamp:
            self.blocked.remove(self.printed.popleft()[1])
        if message in self.blocked:
            return False
        self.blocked.add(message)
        self.printed.append((timestamp, message))
        return True
