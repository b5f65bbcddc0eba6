class Node:
    def __init__(self) -> None:
        self.is_word = False
        self.children: dict[str, Node] = {}

    def matches(self, pattern: str, i: int) -> bool:
        if i == len(pattern):
            return self.is_word
        if pattern[i] == ".":
            return any(child.matches(pattern, i + 1) for child in self.children.values())
        return pattern[i] in self.children and self.children[pattern[i]].matches(pattern, i + 1)


class WordDictionary:
    def __init__(self) -> None:
        self.root = Node()

    def addWord(self, word: str) -> None:
        node = self.root
        for letter in word:
            if letter not in node.children:
                node.children[letter] = Node()
            node = node.children[letter]
        node.is_word = True

    def search(self, word: str) -> bool:
        return self.root.matches(word, 0)
