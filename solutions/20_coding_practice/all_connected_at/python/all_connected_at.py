class Solution:
    def earliestAcq(self, logs: list[list[int]], n: int) -> int:
        parent, size = list(range(n)), [1] * n

        def find(person: int) -> int:
            while parent[person] != person:
                person = parent[person]
            return person

        for time, a, b in sorted(logs):
            a, b = find(a), find(b)
            if a != b:
                if size[a] < size[b]:
                    a, b = b, a
                parent[b] = a
                size[a] += size[b]
                if size[a] == n:
                    return time
        return -1
