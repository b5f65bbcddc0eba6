class Solution:
    def criticalConnections(self, n: int, connections: list[list[int]]) -> list[list[int]]:
        neighbors: list[list[int]] = [[] for _ in range(n)]
        for a, b in connections:
            neighbors[a].append(b)
            neighbors[b].append(a)
        discovered: dict[int, int] = {}
        bridges = []

        def low_link(node: int, parent: int) -> int:
            low = discovered[node] = len(discovered)
            for other in neighbors[node]:
                if other not in discovered:
                    below = low_link(other, node)
                    if below > discovered[node]:
                        bridges.append([node, other])
                    low = min(low, below)
                elif other != parent:
                    low = min(low, discovered[other])
            return low

        low_link(0, -1)
        return bridges
