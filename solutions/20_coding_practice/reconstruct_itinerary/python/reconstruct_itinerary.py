from collections import defaultdict


class Solution:
    def findItinerary(self, tickets: list[list[str]]) -> list[str]:
        destinations = defaultdict(list)
        for source, target in sorted(tickets, reverse=True):
            destinations[source].append(target)  # The smallest one ends up last.
        stack, route = ["JFK"], []
        while stack:
            if destinations[stack[-1]]:
                stack.append(destinations[stack[-1]].pop())
            else:
                route.append(stack.pop())
        return route[::-1]
