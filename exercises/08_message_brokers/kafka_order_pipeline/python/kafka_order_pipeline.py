"""Capstone: an exactly-once order pipeline on Kafka

A marketplace authorizes payments, counts the units sold of each item, and totals each customer's
spending. Design its topics and partition keys, and write its stream processing workers. Each input
partition has one worker. The types and the `Client` are in order_broker.py.

    "orders" --> payment --+--> "sales" ----> stock       Each stage also has a changelog topic:
                           +--> "charges" --> totals      "payment-changelog", "stock-changelog"
                           +--> "dead"                    and "totals-changelog".

1. A topic's cleanup can run at any time and must not lose unread events, dead letters or state.
2. No partition of "orders", "sales" or "charges" may receive more than twice the mean. One seller
   accounts for 60% of the orders, while customers and items are evenly distributed.
3. The events for any one order must stay in sequence.
4. The payment stage ignores a placed order that is already paid, and the cancellation of one that
   isn't.
5. For any other placed order, it calls `authorize` until that returns true, at most three times.
6. On success, the order is paid, and the event goes to "sales" and "charges".
7. After three failures, the event goes to "dead", and the worker moves on with the order unpaid.
8. When a paid order is canceled, it is no longer paid, and the cancellation also goes to "sales"
   and "charges".
9. The stock stage sums `quantity` per item, and the totals stage sums `cents` per customer, with
   cancellations subtracted.
10. Each event must take effect exactly once, no matter which commits fail or when a worker is
    replaced.

Any ID can be 0, and an order can cost 0 cents. An order that isn't paid can be placed again.

The docstrings in the code specify the rest.

Example: order 1 is placed for 30 cents, placed again, and then canceled. "charges" receives two
events, and the customer's total goes to 30 and back to 0.

How it's tested: your pipeline runs on an in-memory cluster with aborts, crashes, fenced workers and
log cleanup. The result must be the same as processing the events sequentially, and any design that
achieves this passes. The cluster is more forgiving than Kafka in that `fetch` rewinds to the
committed offset after an abort. A real consumer has to `seek` back itself.
"""

from __future__ import annotations

from collections.abc import Callable

from order_broker import Client, Event, Stage, TopicConfig, Transaction  # noqa: F401


def topic_config(topic: str) -> TopicConfig:
    """Each topic has 4 to 16 partitions, and a changelog has as many as its stage's input."""
    raise NotImplementedError("step 1: choose the partition count and the cleanup policy")


def key_of(topic: str, event: Event) -> int | None:
    """Returns the key for a topic other than a changelog. With `None`, any partition is used."""
    raise NotImplementedError("step 2: decide which events must share a partition")


class Worker:
    def __init__(
        self, stage: Stage, changelog: list[tuple[int, int]], authorize: Callable[[Event], bool]
    ) -> None:
        """Takes over a partition. `changelog` has its remaining keys and values, oldest first."""
        raise NotImplementedError("step 3: restore the state")

    def poll(self, client: Client) -> None:
        """Fetches once, then processes and commits everything it fetched, which may be nothing.

        If `commit` raises an exception, it propagates. It is safe to call `authorize` again after a
        failed commit.

        The tests read each sum from the latest changelog record whose key is the item or customer
        ID, and such records must all be in one partition.
        """
        raise NotImplementedError("step 4: fetch, process and commit")
