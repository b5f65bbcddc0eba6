from fractions import Fraction
from math import ceil

from token_bucket_exact import RateLimited, TokenBucket

from practice import TestCase, cases, expect, fresh, mismatch

SECOND = 10**9
YEAR = 365 * 86_400 * SECOND


class Tests(TestCase):
    def test_new_bucket_is_full(self):
        check(3, 1, [(0, 1), (0, 2), (0, 0), (0, 1)])

    def test_rejected_call_takes_no_tokens(self):
        check(3, 1, [(0, 1), (0, 3), (0, 4), (0, 2)])

    def test_fractions_of_a_token_are_kept(self):
        check(1, 1, [(tenths * SECOND // 10, 1) for tenths in range(11)])
        check(5, 1, [(0, 5), (SECOND * 3 // 2, 1), (2 * SECOND, 1), (2 * SECOND, 1)])

    def test_bucket_never_holds_more_than_its_capacity(self):
        check(2, 1, [(0, 1), (YEAR, 2), (YEAR, 1)])
        check(1, 1, [(0, 1), (SECOND * 3 // 2, 1), (2 * SECOND, 1)])

    def test_retry_after_is_just_long_enough(self):
        check(1, 3, [(0, 1), (0, 1), (333_333_333, 1), (333_333_334, 1)])
        check(4, 2, [(0, 3), (0, 4), (SECOND * 3 // 2 - 1, 4), (SECOND * 3 // 2, 4)])

    def test_retry_after_is_none_if_waiting_cannot_help(self):
        check(2, 1, [(0, 3), (0, 2), (0, 2), (YEAR, 3)])
        check(2, 0, [(0, 1), (0, 2), (YEAR, 1), (YEAR, 1), (YEAR, 0)])
        check(0, 5, [(0, 0), (SECOND, 1)])

    def test_clock_going_backward_pauses_the_refill(self):
        check(2, 1, [(9 * SECOND, 1), (5 * SECOND, 1), (6 * SECOND, 1), (10 * SECOND, 2)])
        check(1, 1, [(SECOND, 1), (2 * SECOND, 1), (10 * SECOND, 1)], start=9 * SECOND)

    def test_rejected_call_also_advances_the_latest_time(self):
        for n in (5, 6):
            check(5, 1, [(0, 5), (3 * SECOND, n), (SECOND, 3), (SECOND, 1)])

    def test_time_that_passes_during_a_call_is_not_lost(self):
        now = tick = 0

        def clock():
            nonlocal now
            now += tick
            return now

        bucket = TokenBucket(1_000, 1, clock)
        bucket.take(1_000)
        tick = SECOND
        bucket.take(1)
        now, tick, wait = 100 * SECOND, 0, 0
        try:
            bucket.take(100)
        except RateLimited as error:
            wait = error.retry_after
        what = "at 0 s: TokenBucket(capacity=1000, per_sec=1), and take(1000)\n"
        what += "take(1), while every reading of the clock is 1 s later than the previous one\n"
        expect(f"{what}at 100 s: the wait for take(100), in ns", wait, SECOND)

    def test_large_numbers_stay_exact(self):
        today, many = 1_700_000_000 * SECOND + 1, 4_000_000_001
        check(1, 3, [(today, 1), (today + 1, 1), (today + 333_333_334, 1)], start=today)
        check(many, 7, [(0, many), (1, many), (YEAR + 1, many), (20 * YEAR, many)])
        check(many, many, [(0, many), (SECOND - 1, many), (SECOND, many)])

    def test_matches_the_model_on_random_calls(self):
        for rng, size in cases(300, 14):
            now, calls, unit = 100 * SECOND, [], rng.choice([1, 1, 1_000])
            for _ in range(size):
                now += rng.choice([0, 1, SECOND // 3, SECOND, rng.randint(-SECOND, SECOND)])
                calls.append((now, unit * rng.randint(0, 4)))
            capacity, per_sec = unit * rng.randint(0, 6), unit * rng.choice([0, 1, 3, 7])
            check(capacity, per_sec, calls, start=100 * SECOND)


def model(capacity, per_sec, latest, calls):
    tokens = capacity
    for now, n in calls:
        tokens = min(capacity, tokens + Fraction(max(0, now - latest), SECOND) * per_sec)
        latest = max(latest, now)
        if n <= tokens:
            tokens -= n
            yield "allowed"
        elif n > capacity or per_sec == 0:
            yield None
        else:
            yield latest - now + ceil(Fraction(n - tokens) / per_sec * SECOND)


def describe(outcome):
    return outcome if outcome == "allowed" else f"RateLimited(retry_after={outcome!r})"


def check(capacity, per_sec, calls, start=0):
    """Each call is a time and the number of tokens to take."""
    now = start
    bucket = TokenBucket(capacity, per_sec, lambda: fresh(now))
    log = [f"at {now:,} ns: TokenBucket(capacity={capacity}, per_sec={per_sec})"]
    for call, expected in zip(calls, model(capacity, per_sec, start, calls)):
        now, n = call
        log.append(f"at {now:,} ns: take({n})")
        try:
            bucket.take(fresh(n))
            actual = "allowed"
        except RateLimited as error:
            actual = error.retry_after
        if actual != expected:
            raise AssertionError(mismatch("\n".join(log), describe(expected), describe(actual)))
