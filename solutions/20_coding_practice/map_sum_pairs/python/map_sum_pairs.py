class Node:
    def __init__(self) -> None:
        self.total = 0  # The sum of the values of all keys at or below this node.
        self.children: dict[str, Node] = {}


class MapSum:
    def __init__(self) -> None:
        self.root = Node()
        self.values: dict[str, int] = {}

    def insert(self, key: str, val: int) -> None:
        change = val - self.values.get(key, 0)
        self.values[key] = val
        node = self.root
        for letter in key:
            if letter not in node.children:
                node.children[letter] = Node()
            node = node.children[letter]
            node.total += change

    def sum(self, prefix: str) -> int:
        node = self.root
        for letter in prefix:
            if letter not in node.children:
                return 0
            node = node.children[letter]
        return node.total
