from collections import OrderedDict, defaultdict


class LFUCache:
    def __init__(self, capacity: int) -> None:
        self.capacity = capacity
        self.counts: dict[int, int] = {}
        # The entries with each use count, least recently used first.
        self.groups: defaultdict[int, OrderedDict[int, int]] = defaultdict(OrderedDict)
        self.lowest = 1

    def get(self, key: int) -> int:
        if key not in self.counts:
            return -1
        count = self.counts[key]
        value = self.groups[count].pop(key)
        if not self.groups[count]:
            del self.groups[count]
            if self.lowest == count:
                self.lowest += 1
        self.counts[key] = count + 1
        self.groups[count + 1][key] = value
        return value

    def put(self, key: int, value: int) -> None:
        if key in self.counts:
            self.groups[self.counts[key]][key] = value
            self.get(key)  # Counts the use.
            return
        if len(self.counts) == self.capacity:
            evicted, _ = self.groups[self.lowest].popitem(last=False)
            del self.counts[evicted]
            if not self.groups[self.lowest]:
                del self.groups[self.lowest]
        self.counts[key] = self.lowest = 1
        self.groups[1][key] = value
