"""Resource creation order in a dependency graph

A server needs its disk before it can start, and a DNS record needs the server. Assuming that any
number of resources can be created in parallel, compute the step in which each one can be created.

`needs` maps each resource to its dependencies. Every dependency is also a key in the dictionary.

1. A resource with no dependencies is in step 1. Any other resource is one step after its latest
   dependency.
2. If there is a cycle, raise `CycleError` with any resource that is on a cycle. A resource that
   merely depends on a member of a cycle doesn't count.
3. Don't explore every path, because even a small graph can have a billion of them.

Example: `server` depends on `rack` and `disk`, and `rack` depends on `room`. Then `room` and `disk`
are in step 1, `rack` is in step 2, and `server` is in step 3.

Before you start: as you follow dependencies from one resource to the next, how can you detect a
cycle?

How it's tested: the tests cover examples, random graphs with and without cycles, and a graph of 80
resources in which every layer doubles the number of paths.
"""

from __future__ import annotations


class CycleError(Exception):
    def __init__(self, resource: str) -> None:
        super().__init__(f"{resource} is on a dependency cycle")
        self.resource = resource


def steps(needs: dict[str, list[str]]) -> dict[str, int]:
    """Returns each resource's level in a topological order of the dependency graph."""
    raise NotImplementedError("step 1: assign each resource its step, or find a cycle")
