from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

Partition = tuple[str, int]  # A topic and a partition number.
Plan = dict[str, set[Partition]]  # Each member's assignment.
State = Literal["empty", "preparing", "completing", "stable"]


class UnknownMember(Exception):
    """The caller is not a member of the group."""


class IllegalGeneration(Exception):
    """The request is not for the current generation."""


class RebalanceInProgress(Exception):
    """The group's state doesn't allow this request."""


@dataclass
class Member:
    topics: set[str]
    last_seen: int
    joined: bool = True  # Whether it has joined since the latest rebalance began.


class Coordinator:
    def __init__(self, session_timeout: int, rebalance_timeout: int) -> None:
        self.state: State = "empty"
        self.generation = 0
        self.offsets: dict[Partition, int] = {}
        self.session_timeout = session_timeout
        self.rebalance_timeout = rebalance_timeout
        self.group: dict[str, Member] = {}
        self.plan: Plan = {}
        self.phase_started_at = 0  # When "preparing" or "completing" began.

    def members(self) -> dict[str, set[str]]:
        return {name: member.topics for name, member in self.group.items()}

    def join(self, name: str, topics: set[str], now: int) -> None:
        # The leader computes the assignment, so it can ask for a new one by joining again.
        unchanged = name in self.group and self.group[name].topics == topics
        if not unchanged or name == self._leader():
            self._start_rebalance(now)

        self.group[name] = Member(set(topics), now)
        self._advance(now)

    def heartbeat(self, name: str, generation: int, now: int) -> None:
        self._check(name, generation, now, rejected_in="preparing")

    def sync(self, name: str, generation: int, plan: Plan, now: int) -> set[Partition] | None:
        self._check(name, generation, now, rejected_in="preparing")
        if self.state == "completing":
            if name != self._leader():
                return None  # A follower has to wait for the leader's plan.
            self.state = "stable"
            self.plan = plan
        return set(self.plan.get(name, ()))

    def commit(
        self, name: str, generation: int, partition: Partition, offset: int, now: int
    ) -> None:
        # Commits are allowed during "preparing", so that members can save their progress before
        # they give up their partitions.
        self._check(name, generation, now, rejected_in="completing")
        self.offsets[partition] = offset

    def leave(self, name: str, now: int) -> None:
        if name not in self.group:
            raise UnknownMember
        self._remove([name], now)

    def tick(self, now: int) -> None:
        if expired := [name for name in self.group if self._has_timed_out(name, now)]:
            self._remove(expired, now)

    def _leader(self) -> str:
        return min(self.group)

    def _check(self, name: str, generation: int, now: int, rejected_in: State) -> None:
        if name not in self.group:
            raise UnknownMember
        # The generation is a fencing token. A request from before a rebalance must not overwrite
        # the offsets of a partition's new owner.
        if generation != self.generation:
            raise IllegalGeneration

        self.group[name].last_seen = now
        if self.state == rejected_in:
            raise RebalanceInProgress

    def _has_timed_out(self, name: str, now: int) -> bool:
        silent = now - self.group[name].last_seen >= self.session_timeout
        overdue = now - self.phase_started_at >= self.rebalance_timeout

        if self.state == "preparing":
            # A member that has joined is waiting for the others, so its silence is expected.
            return not self.group[name].joined and (silent or overdue)

        blocks_sync = self.state == "completing" and name == self._leader()
        return silent or (overdue and blocks_sync)

    def _remove(self, names: list[str], now: int) -> None:
        for name in names:
            del self.group[name]
        self._start_rebalance(now)
        self._advance(now)

    def _start_rebalance(self, now: int) -> None:
        # A rebalance that is in progress keeps its deadline and the joins that it has received.
        if self.state != "preparing":
            self.state = "preparing"
            self.phase_started_at = now
            for member in self.group.values():
                member.joined = False

    def _advance(self, now: int) -> None:
        """Ends "preparing" once every member has joined."""
        if not self.group:
            self.state = "empty"
        elif self.state == "preparing" and all(member.joined for member in self.group.values()):
            self.state = "completing"
            self.phase_started_at = now
            self.generation += 1
            # The time spent waiting for the others doesn't count against a member's session.
            for member in self.group.values():
                member.last_seen = now


def range_assign(members: dict[str, set[str]], partition_counts: dict[str, int]) -> Plan:
    plan: Plan = {name: set() for name in members}
    for topic, count in partition_counts.items():
        subscribers = sorted(name for name, topics in members.items() if topic in topics)

        start = 0
        for index, name in enumerate(subscribers):
            # The first `extra` subscribers get one more partition each.
            size, extra = divmod(count, len(subscribers))
            end = start + size + (1 if index < extra else 0)
            plan[name].update((topic, number) for number in range(start, end))
            start = end
    return plan
