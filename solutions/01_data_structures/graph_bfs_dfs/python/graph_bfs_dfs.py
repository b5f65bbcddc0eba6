from collections import deque


class Solution:
    def bfs_order(self, graph: list[list[int]], start: int) -> list[int]:
        order, discovered = [], {start}
        queue = deque([start])
        while queue:
            node = queue.popleft()
            order.append(node)
            for neighbor in graph[node]:
                if neighbor not in discovered:
                    discovered.add(neighbor)
                    queue.append(neighbor)
        return order

    def dfs_order(self, graph: list[list[int]], start: int) -> list[int]:
        order, entered = [], set()
        stack = [start]
        while stack:
            node = stack.pop()
            if node not in entered:
                entered.add(node)
                order.append(node)
                stack.extend(reversed(graph[node]))  # The first neighbor ends up on top.
        return order
