from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict, dataclass

from fake_redis import Redis, RedisError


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
            loaded = {product_id: found.get(product_id) for product_id in misses}
            self._store(loaded)
            known.update(loaded)
        return [known[product_id] for product_id in ids]

    def update(self, product_id: int, write: Callable[[], None]) -> None:
        """`write` updates the product in the database."""
        write()
        with suppress(RedisError):
            self.redis.delete(key(product_id))

    def _read(self, ids: list[int]) -> dict[int, Product | None]:
        try:
            entries = self.redis.mget([key(product_id) for product_id in ids])
        except RedisError:
            return {}
        hits = {}
        for product_id, entry in zip(ids, entries):
            if entry is not None:
                with suppress(ValueError):
                    hits[product_id] = decode(entry)
        return hits

    def _store(self, products: dict[int, Product | None]) -> None:
        pipe = self.redis.pipeline(transaction=False)
        for product_id, product in products.items():
            ttl = 30 if product is None else 300 + product_id % 61
            pipe.set(key(product_id), encode(product), ex=ttl)
        with suppress(RedisError):  # The result is correct whether or not it was cached.
            pipe.execute()
