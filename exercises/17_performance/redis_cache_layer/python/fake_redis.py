"""An in-memory stand-in for a part of redis-py. Only the tests may use its attributes."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import timedelta
from typing import Any


class RedisError(Exception):
    """The base class of redis-py's errors, including its connection errors and timeouts."""


def _seconds(ttl: int | timedelta) -> int:
    seconds = int(ttl.total_seconds()) if isinstance(ttl, timedelta) else ttl
    if not isinstance(seconds, int) or seconds <= 0:
        # This isn't a RedisError, so that your error handling can't hide the mistake.
        raise ValueError(f"a TTL must be a positive whole number of seconds, not {ttl!r}")
    return seconds


class Commands:
    """A client runs these commands at once, and a pipeline queues them."""

    values: dict[str, bytes]
    ttls: dict[str, int | None]

    def _call(self, command: Callable[[], object]) -> Any:
        raise NotImplementedError

    def get(self, name: str) -> Any:
        return self._call(lambda: self.values.get(name))

    def mget(self, keys: str | Iterable[str], *args: str) -> Any:
        names = [keys, *args] if isinstance(keys, str) else [*keys, *args]
        return self._call(lambda: [self.values.get(name) for name in names])

    def set(
        self, name: str, value: bytes, ex: int | timedelta | None = None, *, nx: bool = False
    ) -> Any:
        """With `nx`, an existing key is left as it is."""
        ttl = None if ex is None else _seconds(ex)

        def run() -> bool | None:
            if nx and name in self.values:
                return None
            self.values[name], self.ttls[name] = value, ttl
            return True

        return self._call(run)

    def setex(self, name: str, time: int | timedelta, value: bytes) -> Any:
        return self.set(name, value, ex=time)

    def expire(self, name: str, time: int | timedelta) -> Any:
        def run() -> bool:
            if name in self.values:
                self.ttls[name] = _seconds(time)
            return name in self.values

        return self._call(run)

    def delete(self, *names: str) -> Any:
        return self._call(lambda: sum(self.values.pop(name, None) is not None for name in names))

    unlink = delete


class Redis(Commands):
    def __init__(self) -> None:
        self.values, self.ttls = {}, {}
        self.round_trips = self.commands = 0
        self.failing = range(0)  # The numbers of the commands that break the connection.

    def pipeline(self, transaction: bool = True) -> Pipeline:
        """With `transaction`, a broken connection can't leave the commands half done."""
        return Pipeline(self, transaction)

    def _call(self, command: Callable[[], object]) -> Any:
        return self._send([command])[0]

    def _send(self, commands: list[Callable[[], object]]) -> list[object]:
        self.round_trips += 1
        replies = []
        for command in commands:
            self.commands += 1
            if self.commands in self.failing:
                raise RedisError("Connection closed by server.")
            replies.append(command())
        return replies

    def __repr__(self) -> str:
        return f"Redis({self.values})"


class Pipeline(Commands):
    def __init__(self, redis: Redis, transaction: bool) -> None:
        self.values, self.ttls = redis.values, redis.ttls
        self.redis, self.transaction = redis, transaction
        self.queued: list[Callable[[], object]] = []

    def execute(self, raise_on_error: bool = True) -> Any:
        """Returns a list of replies. A broken connection raises regardless of `raise_on_error`."""
        commands, self.queued = self.queued, []
        if not commands:
            return []
        if self.transaction:
            return self.redis._call(lambda: [command() for command in commands])
        return self.redis._send(commands)

    def _call(self, command: Callable[[], object]) -> Pipeline:
        self.queued.append(command)
        return self

    def __enter__(self) -> Pipeline:
        return self

    def __exit__(self, *exception: object) -> None:
        self.queued = []
