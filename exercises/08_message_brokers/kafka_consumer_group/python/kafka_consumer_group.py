"""Kafka group coordinator: join, sync and rebalance

Consumers join, crash, pause and come back. Write a group coordinator that gives every partition a
single owner despite these failures. The group leader is the member whose name currently sorts
first, and the others are followers. Time never goes backward, and only `tick` enforces timeouts.

1. A rebalance starts by making the state "preparing", with no member counted as joined yet.
2. `join` starts a rebalance, unless the group is already "preparing" or the caller is an existing
   follower whose topics are unchanged.
3. As soon as every member has joined since "preparing" began, the group moves to "completing" with
   the next generation.
4. During "completing", the leader's `sync` makes the group "stable".
5. `heartbeat`, `sync` and `commit` first raise `UnknownMember` for a stranger, and then
   `IllegalGeneration` for any generation other than the current one.
6. If a removal leaves no members, the group becomes "empty", keeping its generation and offsets.
7. After any other removal, a rebalance starts, or continues if the group is already "preparing".
8. `tick` removes the members that were last seen at least `session_timeout` ago.
9. If the current state has lasted at least `rebalance_timeout`, `tick` also removes the members
   that are blocking it: those that haven't joined during "preparing", or the leader during
   "completing".
10. During "preparing", `tick` never removes a member that has joined.

Last seen: a member counts as seen when it calls `join` and when it passes both of the checks in
rule 5. All members count as seen when "preparing" ends.

The docstrings in the code specify the rest.

Example: member a joins (generation 1) and syncs. Then b joins, so a's next heartbeat raises
`RebalanceInProgress`. Member a commits and rejoins (generation 2). From then on, commits for
generation 1 are rejected.

Finally, write `range_assign`, which the leader uses to compute its plan. See its docstring.

How it's tested: fixed scenarios and random schedules are compared with a model. After each call,
the tests also read `state`, `generation`, `offsets` and `members()`.
"""

from __future__ import annotations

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


class Coordinator:
    def __init__(self, session_timeout: int, rebalance_timeout: int) -> None:
        self.state: State = "empty"
        self.generation = 0
        self.offsets: dict[Partition, int] = {}
        # Add the attributes that you need.

    def join(self, name: str, topics: set[str], now: int) -> None:
        """Adds a member or replaces its subscribed topics, which may be an empty set.

        If this starts a rebalance, the caller is the only member that has joined so far.
        """
        raise NotImplementedError("step 1: record the member, then start or advance a rebalance")

    def members(self) -> dict[str, set[str]]:
        """Returns the members with their subscribed topics."""
        raise NotImplementedError("step 2: list the members")

    def heartbeat(self, name: str, generation: int, now: int) -> None:
        """After the checks in rule 5, raises `RebalanceInProgress` during "preparing"."""
        raise NotImplementedError("step 3: perform the three checks")

    def sync(self, name: str, generation: int, plan: Plan, now: int) -> set[Partition] | None:
        """Returns the caller's assignment, which is an empty set if the stored plan omits it.

        After the checks in rule 5, the result depends on the state:

        - "preparing": raises `RebalanceInProgress`.
        - "completing": a follower gets `None`, which means "try again." The leader replaces the
          stored plan with its own, and gets its assignment.
        - "stable": every member gets its assignment.

        `plan` is ignored unless it comes from the leader during "completing".
        """
        raise NotImplementedError("step 4: store the leader's plan, and return an assignment")

    def commit(
        self, name: str, generation: int, partition: Partition, offset: int, now: int
    ) -> None:
        """After the checks in rule 5, raises `RebalanceInProgress` during "completing".

        Any other commit overwrites the stored offset, whoever owns the partition.
        """
        raise NotImplementedError("step 5: check, then store the offset")

    def leave(self, name: str, now: int) -> None:
        """Removes a member or raises `UnknownMember`."""
        raise NotImplementedError("step 6: remove the member")

    def tick(self, now: int) -> None:
        """Removes all the members that have timed out in a single step."""
        raise NotImplementedError("step 7: remove the members that have timed out")


def range_assign(members: dict[str, set[str]], partition_counts: dict[str, int]) -> Plan:
    """Divides each topic in `partition_counts` separately among the members that subscribe to it.

    In order of name, they get contiguous ranges that start at partition 0 and differ in length by
    at most 1, with the longer ranges first. For example, 5 partitions and 3 members result in
    0-1, 2-3 and 4. Every member appears in the plan, even if its assignment is empty.
    """
    raise NotImplementedError("step 8: assign the partitions one topic at a time")
