class Solution:
    def alienOrder(self, words: list[str]) -> str:
        later: dict[str, list[str]] = {letter: [] for word in words for letter in word}
        in_degree = dict.fromkeys(later, 0)
        for first, second in zip(words, words[1:]):
            for a, b in zip(first, second):
                if a != b:
                    if b not in later[a]:
                        later[a].append(b)
                        in_degree[b] += 1
                    break
            else:  # One word is a prefix of the other.
                if len(first) > len(second):
                    return ""
        order = [letter for letter in later if in_degree[letter] == 0]
        for a in order:  # The list grows as we go, so it also serves as the queue.
            for b in later[a]:
                in_degree[b] -= 1
                if in_degree[b] == 0:
                    order.append(b)
        return "".join(order) if len(order) == len(later) else ""
