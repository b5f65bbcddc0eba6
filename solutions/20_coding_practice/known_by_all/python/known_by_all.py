def knows(a: int, b: int) -> bool:
    """The tests replace this function."""
    raise NotImplementedError


class Solution:
    def findCelebrity(self, n: int) -> int:
        candidate = 0
        for person in range(1, n):
            if knows(candidate, person):
                candidate = person
        for person in range(n):
            if person != candidate and (knows(candidate, person) or not knows(person, candidate)):
                return -1
        return candidate
