"""Token bucket rate limiter without drift

A client may send a burst of requests, but its long-term rate is limited. When you reject a
request, you tell the client how long to wait. If it waits exactly that long, its retry must
succeed.

Implement `TokenBucket`. `clock` returns the time in whole nanoseconds, like `time.time_ns`.
`capacity`, `per_sec` and `n` are integers of at least 0.

1. The bucket starts full, with `capacity` tokens.
2. It refills continuously at `per_sec` tokens per second, tracking fractional tokens exactly.
3. It never holds more than `capacity` tokens.
4. `take` removes `n` tokens if the bucket has at least that many.
5. Otherwise, `take` raises `RateLimited` without removing any.
6. The exception's `retry_after` is the shortest wait, in whole nanoseconds, after which the same
   call would succeed.
7. `retry_after` is `None` if waiting can't help: either `n` exceeds the capacity, or there aren't
   enough tokens and `per_sec` is 0.
8. If the clock jumps backward, the bucket stops refilling until the clock passes the latest time at
   which the bucket was created or `take` was called, even by a call that was rejected.
9. `retry_after` includes that pause.

Example: the bucket refills at 3 tokens per second and is empty at time 0. `take(1)` at time 0
raises `RateLimited` with a `retry_after` of 333,333,334. One nanosecond before that, the bucket
holds 0.999999999 tokens.

Before you start: in what unit is one nanosecond's refill a whole number?

How it's tested: the tests use a fake clock and check exact results for each rule, with time steps
from one nanosecond to years and up to four billion tokens. Then they compare random sequences of
calls with a model. There is only one thread, but the clock can advance during a call.
"""

from __future__ import annotations

from collections.abc import Callable

NANOS_PER_SEC = 1_000_000_000


class RateLimited(Exception):
    def __init__(self, retry_after: int | None) -> None:
        super().__init__(retry_after)
        self.retry_after = retry_after


class TokenBucket:
    def __init__(self, capacity: int, per_sec: int, clock: Callable[[], int]) -> None:
        raise NotImplementedError("step 1: start with a full bucket")

    def take(self, n: int) -> None:
        raise NotImplementedError("step 2: refill, then take the tokens or say how long to wait")
