from __future__ import annotations

import asyncio
from dataclasses import dataclass
from http import HTTPStatus
from typing import Literal
from urllib.parse import urldefrag, urljoin, urlsplit

from fake_web import Response, Web, links

REDIRECTS = {301, 302, 303, 307, 308}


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


async def read_page(response: Response, max_bytes: int) -> tuple[Page, list[str]]:
    if response.status in REDIRECTS and response.location is not None:
        return Page("redirect"), [response.location]
    if response.status != HTTPStatus.OK:
        return Page("status", status=response.status), []

    # Check the size while reading, because a body can be arbitrarily large.
    body = bytearray()
    while chunk := await response.read():
        body += chunk
        if len(body) > max_bytes:
            return Page("too_large"), []
    return Page("read", size=len(body)), links(bytes(body))


class Crawler:
    def __init__(self, web: Web, config: Config) -> None:
        self.web = web
        self.config = config
        self.total = asyncio.Semaphore(config.total)
        self.per_host = {host: asyncio.Semaphore(config.per_host) for host in config.hosts}
        self.tasks: dict[str, asyncio.Task[Page]] = {}  # Also serves as the set of seen URLs.

    def discover(self, base: str, link: str) -> None:
        try:
            url = urldefrag(urljoin(base, link)).url
            parts = urlsplit(url)
        except ValueError:
            return  # A malformed link must not end the crawl.

        host = parts.hostname or ""
        if parts.scheme not in ("http", "https") or host not in self.per_host:
            return

        # There is no `await` between the check and the insertion, so no URL is visited twice.
        if url not in self.tasks and len(self.tasks) < self.config.max_pages:
            self.tasks[url] = asyncio.create_task(self.visit(url, host))

    async def visit(self, url: str, host: str) -> Page:
        for attempt in range(self.config.attempts):
            try:
                # Take the host's slot first. Otherwise, requests that wait for one busy host would
                # hold the global slots and block all other hosts.
                async with self.per_host[host], self.total, self.web.get(url) as response:
                    page, found = await read_page(response, self.config.max_bytes)
            except ConnectionError:
                return Page("broken")

            is_last_attempt = attempt + 1 == self.config.attempts
            if page.status != HTTPStatus.SERVICE_UNAVAILABLE or is_last_attempt:
                break

            # The server's Retry-After takes precedence over exponential backoff, even if it is 0.
            delay = response.retry_after
            if delay is None:
                delay = self.config.backoff * 2**attempt

            # Back off outside the semaphores, so that a waiting URL holds no slot.
            await asyncio.sleep(delay)

        for link in found:
            self.discover(url, link)
        return page


async def scrape(web: Web, seed: str, config: Config) -> dict[str, Page]:
    crawler = Crawler(web, config)
    crawler.discover(seed, seed)
    try:
        # A task starts the tasks for its links before it ends, so this can't stop too early.
        while running := [task for task in crawler.tasks.values() if not task.done()]:
            await asyncio.wait(running)
    finally:
        # Canceling `asyncio.wait` doesn't cancel the tasks that it was waiting for.
        for task in crawler.tasks.values():
            task.cancel()

    return {url: task.result() for url, task in crawler.tasks.items()}
