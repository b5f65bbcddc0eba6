class Solution:
    def findMinHeightTrees(self, n: int, edges: list[list[int]]) -> list[int]:
        neighbors: list[list[int]] = [[] for _ in range(n)]
        for a, b in edges:
            neighbors[a].append(b)
            neighbors[b].append(a)
        degree = [len(nodes) for nodes in neighbors]
        leaves = [node for node in range(n) if degree[node] <= 1]
        remaining = n
        while remaining > 2:
            remaining -= len(leaves)
            layer, leaves = leaves, []
            for leaf in layer:
                for node in neighbors[leaf]:
                    degree[node] -= 1
                    if degree[node] == 1:
                        leaves.append(node)
        return leaves
