from __future__ import annotations


class Balancer:
    def __init__(self, weights: list[int]) -> None:
        self.weights = list(weights)
        self.up = [True] * len(weights)
        self._reset_credits()

    def pick(self) -> int | None:
        """Returns the number of the server that should handle the next request."""
        eligible = [i for i, weight in enumerate(self.weights) if self.up[i] and weight > 0]
        if not eligible:
            return None
        for i in eligible:
            self.credits[i] += self.weights[i]
        selected = max(eligible, key=lambda i: self.credits[i])
        self.credits[selected] -= sum(self.weights[i] for i in eligible)
        return selected

    def set_up(self, server: int, up: bool) -> None:
        """Records the result of a health check. `server` is always valid."""
        if self.up[server] != up:
            self.up[server] = up
            self._reset_credits()

    def set_weight(self, server: int, weight: int) -> None:
        """Sets a server's weight, whether it is up or down. `server` is always valid."""
        if self.weights[server] != weight:
            self.weights[server] = weight
            self._reset_credits()

    def _reset_credits(self) -> None:
        self.credits = [0] * len(self.weights)
