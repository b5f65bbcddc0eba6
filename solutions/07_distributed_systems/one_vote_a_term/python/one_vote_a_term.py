from __future__ import annotations


class Voter:
    def __init__(self) -> None:
        self.term = 0
        self.voted_for: int | None = None

    def request_vote(self, term: int, candidate: int) -> bool:
        """Returns whether the vote is granted."""
        if term < self.term:
            return False
        if term > self.term:
            self.term = term
            self.voted_for = candidate
        return self.voted_for == candidate
