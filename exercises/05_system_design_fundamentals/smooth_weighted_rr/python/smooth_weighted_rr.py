"""Smooth weighted round-robin load balancing

One of your three servers is five times as powerful as the others. It should get five out of every
seven requests, but not five in a row. A server that fails its health check should get none.

Implement `Balancer`. Servers are numbered from 0, and each has a weight and a credit. Initially,
all servers are up and all credits are 0. A server is eligible if it is up and its weight is greater
than 0.

1. `pick` adds each eligible server's weight to that server's credit, and then selects the eligible
   server with the highest credit.
2. Ties go to the lowest-numbered server.
3. The selected server's credit is reduced by the total weight of all eligible servers.
4. If no server is eligible, `pick` returns `None`.
5. Any change by `set_up` or `set_weight` resets all credits to 0, so the new shares take effect
   immediately.
6. A call that doesn't change the current value is a no-op. Health checks report "still up" all the
   time.
7. Balancers that are created from the same list are independent of each other.

Example with weights 2 and 1: the credits rise to 2 and 1, so server 0 is selected and its credit
drops by 3. From -1 and 1, they rise to 1 and 2, which selects server 1. From 1 and -1, they rise to
3 and 0, which selects server 0.

How it's tested: the tests cover examples of each rule, the sequence that nginx produces for weights
5, 1 and 1, and 300 random sequences of picks and changes.
"""

from __future__ import annotations


class Balancer:
    def __init__(self, weights: list[int]) -> None:
        raise NotImplementedError("step 1: store each server's weight, health and credit")

    def pick(self) -> int | None:
        """Returns the number of the server that should handle the next request."""
        raise NotImplementedError("step 2: update the credits, and select a server")

    def set_up(self, server: int, up: bool) -> None:
        """Records the result of a health check. `server` is always valid."""
        raise NotImplementedError("step 3: apply a change in health")

    def set_weight(self, server: int, weight: int) -> None:
        """Sets a server's weight, whether it is up or down. `server` is always valid."""
        raise NotImplementedError("step 4: apply a change in weight")
