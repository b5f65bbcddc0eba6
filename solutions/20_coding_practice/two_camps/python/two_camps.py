class Solution:
    def possibleBipartition(self, n: int, dislikes: list[list[int]]) -> bool:
        rivals: list[list[int]] = [[] for _ in range(n + 1)]
        for a, b in dislikes:
            rivals[a].append(b)
            rivals[b].append(a)
        color: dict[int, bool] = {}
        for start in range(1, n + 1):
            if start in color:
                continue
            color[start] = True
            stack = [start]
            while stack:
                service = stack.pop()
                for rival in rivals[service]:
                    if rival not in color:
                        color[rival] = not color[service]
                        stack.append(rival)
                    elif color[rival] == color[service]:
                        return False
        return True
