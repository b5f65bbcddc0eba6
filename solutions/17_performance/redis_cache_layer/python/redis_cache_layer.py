from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict, dataclass

from fake_redis import Redis, RedisError

# In seconds.
TTL = 300
MAX_JITTER = 60
NEGATIVE_TTL = 30


@dataclass(frozen=True)
class Product:
    id: int
    cents: int


def key(product_id: int) -> str:
    return f"product:{product_id}"


def encode(product: Product | None) -> bytes:
    """`None` means "no such product"."""
    return json.dumps(None if product is None else asdict(product)).encode()


def decode(entry: bytes) -> Product | None:
    """Raises `ValueError` if the entry is corrupt or has an older format."""
    fields = json.loads(entry)
    try:
        return None if fields is None else Product(**fields)
    except TypeError as error:
        raise ValueError(f"not a product: {entry!r}") from error


class ProductCache:
    def __init__(self, redis: Redis) -> None:
        self.redis = redis

    def get_many(
        self, ids: list[int], load: Callable[[list[int]], list[Product]]
    ) -> list[Product | None]:
        """`load` queries the database and returns the products that exist, in any order."""
        if not ids:
            return []

        unique = list(dict.fromkeys(ids))
        known = self._read(unique)
        if misses := [product_id for product_id in unique if product_id not in known]:
            found = {product.id: product for product in load(misses)}
            # Cache missing products too (negative caching), or each request for one would reach the
            # database.
            loaded = {product_id: found.get(product_id) for product_id in misses}
            self._store(loaded)
            known.update(loaded)

        return [known[product_id] for product_id in ids]

    def update(self, product_id: int, write: Callable[[], None]) -> None:
        """`write` updates the product in the database."""
        write()

        # Invalidate after the write. In the opposite order, a reader could cache the old row again
        # in between.
        with suppress(RedisError):
            self.redis.delete(key(product_id))

    def _read(self, ids: list[int]) -> dict[int, Product | None]:
        try:
            entries = self.redis.mget([key(product_id) for product_id in ids])
        except RedisError:
            return {}  # During an outage, everything is a miss.

        hits = {}
        for product_id, entry in zip(ids, entries):
            if entry is not None:
                with suppress(ValueError):  # A corrupt entry is a miss too.
                    hits[product_id] = decode(entry)
        return hits

    def _store(self, products: dict[int, Product | None]) -> None:
        pipe = self.redis.pipeline(transaction=False)
        for product_id, product in products.items():
            # Jitter keeps products that were loaded together from expiring together.
            jitter = product_id % (MAX_JITTER + 1)
            ttl = NEGATIVE_TTL if product is None else TTL + jitter
            # With a separate EXPIRE, a broken connection could leave a key without a TTL.
            pipe.set(key(product_id), encode(product), ex=ttl)

        with suppress(RedisError):  # The result is correct whether or not it was cached.
            pipe.execute()
