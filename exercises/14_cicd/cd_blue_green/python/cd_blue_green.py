"""Blue-green deployment controller

Your service has two sets of pods, one live and one idle. Operators change `wanted` to release or
roll back, and your controller does the rest. It can be killed at any time, so it is stateless.

Implement `next_action`. It inspects the cluster and returns one action as soon as the rules allow
it, or `None` otherwise. Every action applies to the idle set. These rules take precedence:

1. Never deploy to or scale down a set that has requests in flight.
2. Never scale down a set that has no pods.

If the live set isn't running the wanted version:

3. If the wanted version has failed its smoke test on the idle set, scale that set down, and don't
   deploy that version to it again.
4. Otherwise, deploy the wanted version, unless the idle set already has pods of that version.
5. While all of those pods are ready, run the smoke test if it has no result yet.
6. While all of those pods are ready, switch traffic if the smoke test has passed.

If the live set is running the wanted version:

7. Scale down the idle set once at least `window` seconds have passed since the last switch.
8. Don't wait for that window if the idle set has failed its smoke test.

Example: blue is live with version 1, and version 2 is wanted. The actions are `Deploy("green", 2)`,
`SmokeTest("green")` once the pods are ready, `Switch("green")`, and `ScaleDown("blue")` after the
window.

Before you start: none of the rules mentions rollbacks. Why does a rollback within the window take
only one action?

How it's tested: the tests start the controller in many states for each rule, with either color
live. They then run releases and rollbacks in a fake cluster with slow pods and long requests.
"""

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
    raise NotImplementedError("step 1: find the idle set, and decide what it needs next")
