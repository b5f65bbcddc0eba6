"""Track live instances with heartbeats

A process that crashes can't deregister itself. Instead, each instance of a service sends a
heartbeat every few seconds by calling `report`, and an instance that stops reporting is presumed
dead. Times are in seconds and never decrease.

1. `present` returns the instances whose last heartbeat was less than 10 seconds ago.
2. The names are in alphabetical order.
3. No name appears twice.

Example: "b" reports at 0, "a" at 2 and "b" again at 8. At 11, both are present. At 12, only "b" is
present, and at 18, neither is.

Before you start: there is no background timer. How does a name drop off the list?

How it's tested: the tests run the example, then send random heartbeats and compare the list with a
model.
"""

LEASE_SECONDS = 10


class Instances:
    def __init__(self) -> None:
        self.last_report: dict[str, int] = {}

    def report(self, name: str, now: int) -> None:
        """Records a heartbeat."""
        raise NotImplementedError("step 1: record the time of this instance's heartbeat")

    def present(self, now: int) -> list[str]:
        """Returns the live instances."""
        raise NotImplementedError("step 2: list the instances with a recent heartbeat")
