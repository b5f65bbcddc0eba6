"""Stream in bounded memory with tracemalloc

A job summarizes payments by minute, and it runs out of memory on the year-end file. It holds on to
memory in more than one place. Run it in this directory, first with 20,000 lines and then with
40,000, and `tracemalloc` will show you which lines of code allocated the memory:

    python3 stream_bounded_memory.py 20000

Write a version of `summarize` whose peak memory doesn't grow with its input. Each line has the form
`second,user,cents`. A minute has only a few users, but it can have any number of payments, and new
users keep appearing.

1. The summaries stay the same as they are now.
2. Yield a minute's summary as soon as you have read a valid line from a later minute, before
   reading any more.
3. Lines end with LF or CRLF, and the last one may have no terminator.
4. Raise `BadLine` if a line can't be parsed, or its minute is earlier than the previous line's.
5. Also raise it if a line has more than `MAX_LINE` bytes, including its terminator.
6. Peak memory stays below 384 KiB, even if a line never ends.

Example: the lines `60,bo,5`, `70,Al,5`, `80,cy,9` and `185,bo,1` produce `Summary(1, 19, ["cy",
"al", "bo"])` and `Summary(3, 1, ["bo"])`.

How it's tested: the input arrives in chunks through a stream that can't seek, like a pipe.
`tracemalloc` measures the peak for many minutes, one busy minute, many users and one huge line.
"""

from __future__ import annotations

import sys
import tempfile
import tracemalloc
from collections import Counter
from collections.abc import Iterator
from functools import cache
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


@cache
def canonical_name(raw: bytes) -> str:
    return raw.decode().strip().casefold()


def parse(line: bytes, number: int) -> Payment:
    try:
        second, user, cents = line.split(b",")
        return Payment(int(second) // 60, canonical_name(user), int(cents))
    except ValueError:
        raise BadLine(number) from None


def read_payments(file: IO[bytes]) -> list[Payment]:
    payments: list[Payment] = []
    for number, line in enumerate(file.readlines(), 1):
        payment = parse(line, number)
        if len(line) > MAX_LINE or (payments and payment.minute < payments[-1].minute):
            raise BadLine(number)
        payments.append(payment)
    return payments


def summarize(file: IO[bytes]) -> Iterator[Summary]:
    # TODO step 1: measure, remove whatever grows with the input, and measure again
    by_minute: dict[int, list[Payment]] = {}
    for payment in read_payments(file):
        by_minute.setdefault(payment.minute, []).append(payment)
    for minute, payments in by_minute.items():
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
