from __future__ import annotations

from collections import ChainMap
from collections.abc import Callable, MutableMapping

from order_broker import Client, Event, Stage, TopicConfig, Transaction

PARTITIONS = 6
AUTHORIZE_ATTEMPTS = 3

# The payment stage's state for an order.
UNPAID = 0
PAID = 1


def topic_config(topic: str) -> TopicConfig:
    # Compaction keeps only the latest record for each key. That is all a changelog needs, but it
    # would drop unread events from the other topics.
    return TopicConfig(PARTITIONS, "compact" if topic.endswith("-changelog") else "delete")


def key_of(topic: str, event: Event) -> int | None:
    # Partition by the key of the consuming stage's state, so that one worker owns each entry.
    if topic == "sales":
        return event.item
    if topic == "charges":
        return event.customer
    return event.order


class Worker:
    def __init__(
        self, stage: Stage, changelog: list[tuple[int, int]], authorize: Callable[[Event], bool]
    ) -> None:
        self.stage = stage
        self.authorize = authorize
        self.state = dict(changelog)  # Committed state only.

    def poll(self, client: Client) -> None:
        batch = client.fetch()
        if not batch:
            return

        changes: dict[int, int] = {}
        view = ChainMap(changes, self.state)  # Reads see both, and writes go to `changes`.
        events = []
        for _, event in batch:
            sign = -1 if event.cancelled else 1
            if self.stage == "payment":
                events += [(topic, event) for topic in self.pay(event, view)]
            elif self.stage == "stock":
                view[event.item] = view.get(event.item, 0) + sign * event.quantity
            else:
                view[event.customer] = view.get(event.customer, 0) + sign * event.cents

        # The output, the state changes and the offset are committed in one transaction, so each
        # event takes effect exactly once.
        last_offset, _ = batch[-1]
        client.commit(Transaction(events, list(changes.items()), last_offset + 1))

        # Update memory last. After a failed commit, the batch must be replayed on the old state.
        self.state.update(changes)

    def pay(self, event: Event, paid: MutableMapping[int, int]) -> list[str]:
        """Updates `paid`, and returns the topics that the event goes to."""
        if event.cancelled:
            if not paid.get(event.order):
                return []
            paid[event.order] = UNPAID
        else:
            if paid.get(event.order):
                return []
            authorized = any(self.authorize(event) for _ in range(AUTHORIZE_ATTEMPTS))
            if not authorized:
                # Use the dead-letter topic, so that one bad order doesn't block its partition.
                return ["dead"]
            paid[event.order] = PAID
        return ["sales", "charges"]
