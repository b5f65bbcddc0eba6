"""Decides which users get the new version."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass
class Canary:
    percent: int
    failures_left: int

    def includes(self, user: str | None) -> bool:
        return user is not None and fnv1a(user.encode()) % 100 < self.percent

    def record_failure(self) -> None:
        self.failures_left -= 1
        if self.failures_left == 0:
            self.percent = 0
            print("rolled back the canary")


def fnv1a(data: bytes) -> int:
    value = 2166136261
    for byte in data:
        value = (value ^ byte) * 16777619 % 2**32
    return value
