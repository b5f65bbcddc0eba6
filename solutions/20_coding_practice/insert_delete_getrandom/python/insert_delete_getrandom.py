import random


class RandomizedSet:
    def __init__(self) -> None:
        self.values: list[int] = []
        self.indexes: dict[int, int] = {}

    def insert(self, val: int) -> bool:
        if val in self.indexes:
            return False
        self.indexes[val] = len(self.values)
        self.values.append(val)
        return True

    def remove(self, val: int) -> bool:
        if val not in self.indexes:
            return False
        index, last = self.indexes[val], self.values[-1]
        self.values[index] = last
        self.indexes[last] = index
        self.values.pop()
        del self.indexes[val]
        return True

    def getRandom(self) -> int:
        return random.choice(self.values)
