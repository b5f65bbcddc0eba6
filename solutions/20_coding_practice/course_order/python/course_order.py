from collections import deque


class Solution:
    def findOrder(self, numCourses: int, prerequisites: list[list[int]]) -> list[int]:
        dependents: list[list[int]] = [[] for _ in range(numCourses)]
        missing = [0] * numCourses
        for course, required in prerequisites:
            dependents[required].append(course)
            missing[course] += 1
        ready = deque(course for course in range(numCourses) if missing[course] == 0)
        order = []
        while ready:
            taken = ready.popleft()
            order.append(taken)
            for course in dependents[taken]:
                missing[course] -= 1
                if missing[course] == 0:
                    ready.append(course)
        return order if len(order) == numCourses else []
