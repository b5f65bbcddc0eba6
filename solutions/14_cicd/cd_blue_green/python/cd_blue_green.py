from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class PodSet:
    version: int
    pods: int  # The full replica count, or 0 if the set is scaled down.
    ready: int
    in_flight: int
    smoke_passed: bool | None  # None if the smoke test hasn't run.


@dataclass(frozen=True)
class Cluster:
    wanted: int
    live: str  # The color that gets new requests.
    sets: dict[str, PodSet]  # The keys are "blue" and "green".
    now: int
    switched_at: int
    window: int


@dataclass(frozen=True)
class Action:
    color: str


@dataclass(frozen=True)
class Deploy(Action):
    """Replaces a set's pods with new ones that aren't ready yet, and clears `smoke_passed`."""

    version: int


class SmokeTest(Action):
    """Tests a set through its own route, and stores the result in `smoke_passed`."""


class Switch(Action):
    """Atomically makes a set live, and records the time."""


class ScaleDown(Action):
    """Removes all pods in a set. `version` and `smoke_passed` are unchanged."""


def next_action(cluster: Cluster) -> Action | None:
    color = "green" if cluster.live == "blue" else "blue"
    live, idle = cluster.sets[cluster.live], cluster.sets[color]
    drained = idle.in_flight == 0
    failed = idle.smoke_passed is False
    scale_down = ScaleDown(color) if drained and idle.pods > 0 else None

    if live.version == cluster.wanted:
        expired = cluster.now - cluster.switched_at >= cluster.window
        return scale_down if expired or failed else None
    if failed and idle.version == cluster.wanted:
        return scale_down
    if idle.version != cluster.wanted or idle.pods == 0:
        return Deploy(color, cluster.wanted) if drained else None
    if idle.ready < idle.pods:
        return None
    return Switch(color) if idle.smoke_passed else SmokeTest(color)
