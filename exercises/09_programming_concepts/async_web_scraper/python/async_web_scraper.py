"""Async web crawler with concurrency limits

A link checker has to crawl an entire site quickly, without overloading it or missing any pages.
Write it with `asyncio`. It runs against the in-memory web in fake_web.py, so no requests leave your
machine. A request looks like this, and both `get` and `read` can raise `ConnectionError`:

    async with web.get(url) as response:  # It has `status`, `location` and `retry_after`.
        chunk = await response.read()     # The next part of the body, or b"" at the end.

1. Visit the seed URL and everything reachable from it, each URL once.
2. Skip any URL, even the seed, that isn't an `http` or `https` URL on one of `hosts`. The port is
   not part of the host.
3. Visit at most `max_pages` URLs in total.
4. Follow a body's links only if it was read completely.
5. At most `total` requests may be in flight, and at most `per_host` to any one host, whatever the
   scheme or port. A request is in flight until its `async with` block ends.
6. Start each request as soon as these limits allow.
7. Retry only on 503, making up to `attempts` requests in total.
8. Use exponential backoff: wait `backoff` after the first request, twice as long after the second,
   then four times as long, and so on.
9. A URL that is waiting to retry doesn't count toward the limits in rule 5.
10. If `scrape` is canceled, it cancels all of its tasks and lets `CancelledError` propagate.

The docstrings in the code specify the rest.

Example: `/a/b` links to `../c#top` and `/c`, which results in a single request for `/c`.

How it's tested: the fake web logs every request with a timestamp. The event loop has a fake clock
that skips ahead whenever all tasks are waiting, so use `asyncio.sleep` for delays, and don't poll.
"""

from __future__ import annotations

import asyncio  # noqa: F401
from dataclasses import dataclass
from typing import Literal

from fake_web import Web, links  # noqa: F401


@dataclass(frozen=True)
class Config:
    """All the counts are at least 1."""

    hosts: list[str]
    max_pages: int
    total: int
    per_host: int
    max_bytes: int
    attempts: int
    backoff: float  # In seconds.


@dataclass(frozen=True)
class Page:
    outcome: Literal["read", "too_large", "broken", "redirect", "status"]
    size: int | None = None  # Only for "read": the length of the body in bytes.
    status: int | None = None  # Only for "status".


async def scrape(web: Web, seed: str, config: Config) -> dict[str, Page]:
    """Returns one `Page` for each visited URL.

    - A 200 results in `Page("read", size=...)`. Read its body, and call `links(body)` for its
      links.
    - Stop with `Page("too_large")` as soon as you have read more than `max_bytes`.
    - A `ConnectionError` results in `Page("broken")`.
    - A 301, 302, 303, 307 or 308 with a location results in `Page("redirect")`, and the location
      counts as a link.
    - Any other response results in `Page("status", status=...)`.

    Resolve each link against the URL of the page it appears on, and strip the fragment from every
    URL, including the seed. Don't normalize URLs any further. Skip links that `urllib.parse`
    rejects with `ValueError`.

    A `retry_after` that isn't `None` replaces the backoff delay for that one retry. Don't wait
    after the last attempt.
    """
    raise NotImplementedError("step 1: start a task for each new URL until no tasks remain")
