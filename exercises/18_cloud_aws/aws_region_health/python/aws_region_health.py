"""Region health checks with a failure threshold

A single dropped packet shouldn't trigger a regional failover, and a single successful response
shouldn't trigger a failback. Write `Health.check`, which takes the result of a health check and
returns whether the region is now considered healthy. The threshold is at least 1.

1. A region starts out healthy.
2. It becomes unhealthy after `threshold` consecutive failed checks.
3. It becomes healthy again after `threshold` consecutive successful checks.

Example: the threshold is 3, + is `True` and - is `False`.

    checks    --+---++-+++
    results   +++++------+

Before you start: rules 2 and 3 mirror each other. What single counter can serve both?

How it's tested: examples, and every sequence of eight checks for thresholds from 1 to 4, are
compared with a model.
"""


class Health:
    def __init__(self, threshold: int) -> None:
        self.threshold = threshold
        self.healthy = True
        self.streak = 0

    def check(self, ok: bool) -> bool:
        raise NotImplementedError("step 1: count consecutive checks that contradict the state")
