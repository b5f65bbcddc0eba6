from collections import deque


class Outbox:
    def __init__(self) -> None:
        self.last = 0
        self.messages: deque[tuple[int, str]] = deque()

    def push(self, text: str) -> int:
        self.last += 1
        self.messages.append((self.last, text))
        return self.last

    def after(self, seen: int) -> list[tuple[int, str]]:
        return [(number, text) for number, text in self.messages if number > seen]

    def ack(self, seen: int) -> None:
        while self.messages and self.messages[0][0] <= seen:
            self.messages.popleft()
