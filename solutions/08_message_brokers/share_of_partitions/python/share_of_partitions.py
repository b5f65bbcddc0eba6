from __future__ import annotations


def shares(members: list[str], partitions: int) -> dict[str, list[int]]:
    """Returns the partition assignment, as Kafka's range assignor does for one topic."""
    if not members:
        return {}
    each, extra = divmod(partitions, len(members))
    assignment = {}
    start = 0
    for index, member in enumerate(sorted(members)):
        count = each + 1 if index < extra else each
        assignment[member] = list(range(start, start + count))
        start += count
    return assignment
