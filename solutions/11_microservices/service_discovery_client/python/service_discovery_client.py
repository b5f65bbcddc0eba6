from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from random import Random

MAX_FAILURES = 5
EJECTION_SECONDS = 30


class NoInstances(Exception):
    """The resolver hasn't received a list of addresses yet."""


@dataclass
class Instance:
    address: str
    in_flight: int = 0
    failures: int = 0
    ejections: int = 0
    ejected_until: float = float("-inf")

    def record(self, success: bool, now: float) -> None:
        """Ejects the instance after too many consecutive failures (outlier detection)."""
        # Calls that were already in flight must not extend the ejection.
        if now < self.ejected_until:
            return

        self.failures = 0 if success else self.failures + 1
        if self.failures == MAX_FAILURES:
            self.failures = 0
            self.ejections += 1
            self.ejected_until = now + EJECTION_SECONDS * self.ejections


class Resolver:
    def __init__(self, clock: Callable[[], float], rng: Random) -> None:
        self.clock = clock
        self.rng = rng
        self.index = -1
        self.instances: list[Instance] = []

    def on_update(self, index: int, addresses: list[str]) -> None:
        # An empty list is more likely to be a registry failure than the loss of every instance.
        if not addresses or index <= self.index:
            return
        self.index = index

        # Reuse the existing objects, or each update would reset ejections and in-flight counts.
        known = {instance.address: instance for instance in self.instances}
        self.instances = [known.get(address) or Instance(address) for address in addresses]

    @contextmanager
    def pick(self) -> Iterator[str]:
        # The call holds on to this object, so it can't affect a new instance at the same address.
        instance = self._choose()
        instance.in_flight += 1
        try:
            yield instance.address
        except Exception:
            instance.record(False, self.clock())
            raise
        else:
            instance.record(True, self.clock())
        finally:
            instance.in_flight -= 1

    def _choose(self) -> Instance:
        if not self.instances:
            raise NoInstances

        now = self.clock()
        candidates = [instance for instance in self.instances if instance.ejected_until <= now]
        if len(candidates) * 2 < len(self.instances):
            # Panic mode: sending all the traffic to the few remaining instances would overload
            # them.
            candidates = self.instances

        # The power of two choices. The sample is in random order, so a tie favors neither instance.
        choices = self.rng.sample(candidates, min(2, len(candidates)))
        return min(choices, key=lambda instance: instance.in_flight)
