from __future__ import annotations

import sys
import tempfile
import tracemalloc
from collections import Counter
from collections.abc import Iterator
from itertools import groupby
from typing import IO, NamedTuple

MAX_LINE = 200


class BadLine(Exception):
    """Its argument is the line number, starting at 1."""


class Payment(NamedTuple):
    minute: int
    user: str
    cents: int


class Summary(NamedTuple):
    minute: int
    total: int
    top_users: list[str]  # Up to three, with the highest sum first. Ties are broken by name.


def canonical_name(raw: bytes) -> str:
    return raw.decode().strip().casefold()


def parse(line: bytes, number: int) -> Payment:
    try:
        second, user, cents = line.split(b",")
        return Payment(int(second) // 60, canonical_name(user), int(cents))
    except ValueError:
        raise BadLine(number) from None


def read_payments(file: IO[bytes]) -> Iterator[Payment]:
    previous: Payment | None = None
    for number, line in enumerate(iter(lambda: file.readline(MAX_LINE + 1), b""), 1):
        payment = parse(line, number)
        if len(line) > MAX_LINE or (previous and payment.minute < previous.minute):
            raise BadLine(number)
        yield payment
        previous = payment


def summarize(file: IO[bytes]) -> Iterator[Summary]:
    for minute, payments in groupby(read_payments(file), key=lambda payment: payment.minute):
        sums: Counter[str] = Counter()
        for payment in payments:
            sums[payment.user] += payment.cents
        ranked = sorted((-cents, user) for user, cents in sums.items())
        yield Summary(minute, sum(sums.values()), [user for _, user in ranked[:3]])


def measure(lines: int) -> None:
    """Prints the peak, and the allocations that are still alive at the last summary."""
    with tempfile.TemporaryFile() as file:
        file.writelines(b"%d,user%d,%d\n" % (6 * n, n // 2, n) for n in range(lines))
        file.seek(0)
        tracemalloc.start()
        for summary in summarize(file):
            if summary.minute == (lines - 1) // 10:
                print(f"peak: {tracemalloc.get_traced_memory()[1] // 1024:,} KiB")
                print(*tracemalloc.take_snapshot().statistics("lineno")[:5], sep="\n")
        tracemalloc.stop()


if __name__ == "__main__":
    measure(int(sys.argv[1]) if len(sys.argv) > 1 else 20_000)
