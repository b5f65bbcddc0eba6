"""Cache-aside in Redis, for articles as an anonymous reader sees them.

A writer deletes the entry after its commit. That alone leaves a race, because a slow
reader could store what it read before the commit. So a miss puts a lease, a random
token, under the key, and the reader only stores its result if that lease is still
there. The writer's delete revokes the lease.
"""

import json
import logging
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

from conduit.config import CacheConfig

logger = logging.getLogger(__name__)

LEASE_PREFIX = "lease:"

# Redis runs a script atomically. Readers that miss together share one lease, so a
# reader that never comes back doesn't keep the others from filling the cache.
GET_OR_LEASE = """
    redis.call('SET', KEYS[1], ARGV[1], 'NX', 'EX', ARGV[2])
    return redis.call('GET', KEYS[1])
"""

# The entry keeps the lease's expiry, so its lifetime counts from before the query.
FILL_IF_LEASED = """
    if redis.call('GET', KEYS[1]) == ARGV[1] then
        redis.call('SET', KEYS[1], ARGV[2], 'KEEPTTL')
    end
"""


class ArticleCache:
    def __init__(self, config: CacheConfig) -> None:
        self._ttl_seconds = config.ttl_seconds
        self._redis = create_client(config.url, config.timeout) if config.url else None

    def get(self, slug: str, load: Callable[[], dict[str, Any]]) -> dict[str, Any]:
        """Returns the cached article, or calls `load` and caches its result."""
        new_lease = f"{LEASE_PREFIX}{uuid.uuid4()}"
        value = self._run(GET_OR_LEASE, slug, new_lease, str(self._ttl_seconds))
        if value is None:
            return load()
        if value.startswith(LEASE_PREFIX):
            return self._fill(slug, value, load)
        article: dict[str, Any] = json.loads(value)
        if "summary" not in article:
            # The previous version cached this. Both versions have to use the same
            # key, because that is the only one that the previous version deletes.
            self._delete({slug})
            return load()
        return article

    @contextmanager
    def invalidating(self) -> Iterator[set[str]]:
        """Collects slugs, and deletes their entries when the `with` block ends.

        Enter this before the transaction, so that it ends after the commit.
        """
        slugs: set[str] = set()
        try:
            yield slugs
        finally:
            # A commit that lost its connection may still have succeeded.
            self._delete(slugs)

    def _fill(
        self, slug: str, lease: str, load: Callable[[], dict[str, Any]]
    ) -> dict[str, Any]:
        try:
            article = load()
        except Exception:
            # Otherwise, requests for made-up slugs would fill Redis with leases.
            self._delete({slug})
            raise
        self._run(FILL_IF_LEASED, slug, lease, json.dumps(article))
        return article

    def _run(self, script: str, slug: str, *args: str) -> str | None:
        reply = None
        if self._redis:
            with tolerate_outage():
                reply = self._redis.eval(script, 1, key(slug), *args)
        return reply

    def _delete(self, slugs: set[str]) -> None:
        if self._redis and slugs:
            with tolerate_outage():
                self._redis.delete(*map(key, slugs))


def key(slug: str) -> str:
    return f"article:{slug}"


def create_client(url: str, timeout: float) -> redis.Redis:
    """Doesn't connect yet, so the service can start while Redis is down."""
    return redis.Redis.from_url(
        url,
        decode_responses=True,
        socket_timeout=timeout,
        socket_connect_timeout=timeout,
        max_connections=200,  # One for each of gunicorn's threads.
        # Redis may have closed an idle connection. A timeout isn't retried.
        retry=Retry(NoBackoff(), 1, supported_errors=(redis.ConnectionError,)),
    )


@contextmanager
def tolerate_outage() -> Iterator[None]:
    """No request should fail for lack of a cache."""
    try:
        yield
    except redis.RedisError as error:
        logger.warning("can't use Redis: %s", error)
