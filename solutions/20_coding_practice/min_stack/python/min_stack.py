class MinStack:
    def __init__(self) -> None:
        self.values: list[int] = []
        self.minimums: list[int] = []  # The index of each value that set a new minimum.

    def push(self, val: int) -> None:
        if not self.values or val < self.getMin():
            self.minimums.append(len(self.values))
        self.values.append(val)

    def pop(self) -> None:
        if self.minimums[-1] == len(self.values) - 1:
            self.minimums.pop()
        self.values.pop()

    def top(self) -> int:
        return self.values[-1]

    def getMin(self) -> int:
        return self.values[self.minimums[-1]]
