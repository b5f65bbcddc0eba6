from itertools import product

from aws_multi_region import Router, design, merge
from region_simulator import REGIONS, Version, cost, simulate_traffic, simulate_writes, write_time

from practice import TestCase, cases, fresh, mismatch

FALLBACKS = [dict(zip(REGIONS, row)) for row in product(["us", "ap"], ["eu", "ap"], ["eu", "us"])]


def same(what, expected, actual):
    if expected != actual:
        raise AssertionError(mismatch(what, repr(expected), repr(actual)))


def at_most(what, limit, actual):
    if actual > limit:
        raise AssertionError(mismatch(what, f"at most {limit}", actual))


def check_router(fallback, threshold, checks):
    router, healthy = Router(fresh(fallback), threshold), dict.fromkeys(REGIONS, True)
    for done in range(len(checks) + 1):
        if done:
            region, ok = checks[done - 1]
            router.on_check(fresh(region), ok)
            if [it for name, it in checks[:done] if name == region][-threshold:] == [
                ok
            ] * threshold:
                healthy[region] = ok
        log = ", ".join(f"{region} {'ok' if ok else 'failed'}" for region, ok in checks[:done])
        for own in REGIONS:
            expected = next((it for it in [own, fallback[own], *REGIONS] if healthy[it]), own)
            what = f"Router({fallback}, {threshold})\nchecks: {log or 'none'}\nresolve({own!r})"
            same(what, expected, router.resolve(fresh(own)))


def traffic(region, is_down):
    chosen = design()
    return simulate_traffic(chosen, Router(chosen.fallback, chosen.threshold), region, is_down)


class Tests(TestCase):
    def test_customers_go_to_their_first_healthy_choice(self):
        states = product([True, False], repeat=3)
        checks = [check for state in states for check in zip(REGIONS, state)]
        for fallback in FALLBACKS:
            check_router(fallback, 1, checks)

    def test_health_changes_after_consecutive_checks(self):
        for results in ["---+++---", "--+--+---", "-----++-++-+++", "---+-+++"]:
            check_router(FALLBACKS[0], 3, [("eu", result == "+") for result in results])

    def test_router_matches_the_model_on_random_checks(self):
        for rng, size in cases(100, 40):
            checks = [(rng.choice(REGIONS), rng.random() < 0.4) for _ in range(size)]
            check_router(rng.choice(FALLBACKS), rng.randint(1, 4), checks)

    def test_merge_compares_time_then_region_then_value(self):
        fields = product([0, 999, 1_000], ["ap", "eu", "us"], ["", "Z", "aa", "b"])
        ascending = [Version(value, region, time) for time, region, value in fields]
        for (i, a), (j, b) in product(enumerate(ascending), repeat=2):
            same(f"merge({a}, {b})", ascending[max(i, j)], merge(fresh(a), fresh(b)))

    def test_customers_fail_over_within_180_seconds(self):
        for region in REGIONS:
            seconds = traffic(region, lambda now: now >= 1).seconds_with_errors
            at_most(f"{region} fails just after a check: seconds with errors", 180, seconds)

    def test_no_region_is_overloaded(self):
        for region in REGIONS:
            for other, load in traffic(region, lambda now: 1 <= now < 360).peak.items():
                what = f"{region} fails and recovers: the load on {other}"
                at_most(what, design().capacity[other], load)

    def test_brief_outages_do_not_trigger_a_failover(self):
        for region, start in product(REGIONS, [0, 15]):
            seconds = traffic(
                region, lambda now, start=start: (now - start) % 120 < 45
            ).seconds_away
            what = f"{region} fails for 45 of every 120 seconds: seconds spent failed over"
            at_most(what, 0, seconds)

    def test_carts_are_always_writable_and_converge(self):
        for region in REGIONS:
            writes = simulate_writes(design().carts, region, merge)
            at_most(f"{region} is cut off: rejected cart writes", 0, sum(writes.rejected.values()))
            same(f"{region} has recovered: the three carts", writes.healed[:1] * 3, writes.healed)

    def test_stock_is_never_oversold_and_writes_are_fast(self):
        for region in REGIONS:
            blind = simulate_writes(design().stock, region, merge).blind
            at_most(f"{region} is cut off: sales made without seeing an earlier sale", 0, blind)
        at_most("the average write latency for stock, in ms", 70, write_time(design().stock))

    def test_no_accepted_order_is_lost(self):
        for region in REGIONS:
            writes = simulate_writes(design().orders, region, merge)
            at_most(f"{region} fails: accepted orders that were lost", 0, writes.stranded)
            rejected = sum(writes.rejected.values()) - writes.rejected[region]
            at_most(f"{region} fails: orders rejected in other regions", 0, rejected)

    def test_bad_write_costs_at_most_an_hour(self):
        what = "a bad write comes just before a backup: seconds of data lost"
        at_most(what, 3_600, design().backup_every)

    def test_design_is_within_the_budget(self):
        at_most("the monthly cost", 3_100, cost(design()))
