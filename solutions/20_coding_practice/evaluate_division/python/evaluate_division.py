from collections import defaultdict


class Solution:
    def calcEquation(
        self, equations: list[list[str]], values: list[float], queries: list[list[str]]
    ) -> list[float]:
        edges = defaultdict(list)
        for (a, b), value in zip(equations, values):
            edges[a].append((b, 1 / value))
            edges[b].append((a, value))
        root: dict[str, str] = {}
        size: dict[str, float] = {}  # Each unit divided by the root of its component.
        for start in edges:
            stack = [(start, 1.0)]
            while stack:
                unit, ratio = stack.pop()
                if unit not in root:
                    root[unit], size[unit] = start, ratio
                    stack += [(other, ratio * factor) for other, factor in edges[unit]]
        return [
            size[a] / size[b] if a in root and root[a] == root.get(b) else -1.0 for a, b in queries
        ]
