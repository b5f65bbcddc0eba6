"""Design a multi-region deployment

An online store runs in three regions, whose customers send 700 ("eu"), 500 ("us") and 300 ("ap")
requests per second. Implement failover routing and conflict resolution, and then choose a design
that survives disasters within a budget. `region_simulator.py` contains the `Design`, its prices and
the simulation. The prices are made up.

`design` must meet these targets no matter which region is affected or when:

1. When a region fails, its customers get errors for at most 180 seconds (RTO).
2. No region is ever overloaded.
3. Outages of 45 seconds, separated by 75 seconds of normal operation, must not trigger a failover.
4. When a region is cut off by a network partition, every region still accepts writes to carts.
5. Stock is never sold twice.
6. In normal operation, a write to stock takes at most 70 ms on average.
7. If a region is lost, no accepted orders are lost (an RPO of 0).
8. If a region is lost, the other two keep accepting orders.
9. If a bad write reaches all replicas, at most an hour of data is lost.
10. The total cost is at most 3,100 per month.

The docstrings in the code specify the rest.

Example: with checks every 30 seconds, a threshold of 3 and a TTL of 300, the last customer fails
over after almost 390 seconds. If "eu" falls back to "us", then "us" needs a capacity of 1,200.

Before you start: only one region fails at a time. Can two regions share the same spare capacity?

How it's tested: the router and the merge are tested on their own. Then your design is simulated
second by second, using your code. Any design that meets the targets passes.
"""

from __future__ import annotations

from region_simulator import Design, Version


class Router:
    def __init__(self, fallback: dict[str, str], threshold: int) -> None:
        """`fallback` maps each of the three regions to another one. `threshold` is at least 1."""
        raise NotImplementedError("step 1: store the health of each region")

    def on_check(self, region: str, ok: bool) -> None:
        """Records a health check.

        Every region starts out healthy. It becomes unhealthy after `threshold` consecutive failed
        checks, and healthy again after that many consecutive successful ones.
        """
        raise NotImplementedError(
            "step 2: change a region's health after enough consecutive checks"
        )

    def resolve(self, own: str) -> str:
        """Returns the region that DNS sends the customers of region `own` to.

        That is their own region if it is healthy, otherwise their fallback if that is healthy, and
        otherwise the third region. If no region is healthy, it is their own.
        """
        raise NotImplementedError("step 3: return the first healthy region in order of preference")


def merge(a: Version, b: Version) -> Version:
    """Returns the version with the later time.

    On a tie, the region whose name sorts last wins, and then the greater value. That way, all
    replicas converge regardless of the order in which they receive writes.
    """
    raise NotImplementedError("step 4: implement last write wins, and break every tie")


def design() -> Design:
    raise NotImplementedError("step 5: choose a design that meets the targets")
