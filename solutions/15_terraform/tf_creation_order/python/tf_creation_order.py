from __future__ import annotations


class CycleError(Exception):
    def __init__(self, resource: str) -> None:
        super().__init__(f"{resource} is on a dependency cycle")
        self.resource = resource


def steps(needs: dict[str, list[str]]) -> dict[str, int]:
    """Returns each resource's level in a topological order of the dependency graph."""
    known: dict[str, int] = {}
    path: set[str] = set()

    def step_of(resource: str) -> int:
        if resource in path:
            raise CycleError(resource)
        if resource not in known:
            path.add(resource)
            known[resource] = 1 + max(map(step_of, needs[resource]), default=0)
            path.remove(resource)
        return known[resource]

    return {resource: step_of(resource) for resource in needs}
