"""URL shortener with caching, sharding and idempotency keys

Your URL shortener has grown to five application servers, four cache nodes and three database
shards, each with a leader and a follower. The `services` argument gives you access to all of them,
so read `shortener_services.py` first. Any server may receive the next request, so your functions
must keep no state of their own.

1. A link is stored on `shard_of(code)` and cached on `owner(services.cache_nodes(), code)`.
2. `resolve` tries the cache, then the follower, then the leader, and stops as soon as it knows the
   result.
3. Only the leader can establish that a link doesn't exist, because a follower may be lagging or
   down.
4. `resolve` caches a result from the database: a URL for `TTL`, and "no such link" for
   `NEGATIVE_TTL`.
5. Neither `resolve` nor `create` retries a call.
6. If a call to a leader fails, they raise `Unavailable` without caching anything.
7. A failed cache call never causes an error, and neither does an empty list of nodes.
8. An idempotency record on `shard_of(key)` maps a client and the idempotency key that it sent with
   `create` to a link.
9. The same client and key must never store two links, even if a call fails partway through or two
   servers handle the key concurrently.
10. Whenever `create` returns a code, it has stored the link and then deleted the code's cache
    entry, because someone may have requested the code before it existed.

The docstrings in the code specify the rest.

Example: `create` with the key "k1" gets ID 100,000 and stores a record that maps k1 to "Q0u". The
leader of the link's shard is down, so it raises `Unavailable`. The retry finds the record, stores
the link and returns "Q0u".

Before you start: why must the record be stored before the link?

How it's tested: the tests run a scenario for each rule and check which calls you make. They inject
a failure before and after each write, let another server win a race for the record, and send
random requests while machines fail and recover. URLs and keys are used exactly as they are given.
"""

from __future__ import annotations

from shortener_services import Cached, Down, Link, Services, owner, shard_of  # noqa: F401

DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
TTL = 3_600
NEGATIVE_TTL = 5


class RateLimited(Exception):
    """The client has no token left (429)."""


class KeyReused(Exception):
    """The client has already used this idempotency key for a different URL (422)."""


class Unavailable(Exception):
    """A leader didn't respond (503)."""


def encode(number: int) -> str:
    """Writes a number of at least 0 in base 62, using `DIGITS` and no padding."""
    raise NotImplementedError("step 1: write the number in base 62")


def resolve(services: Services, code: str) -> str | None:
    """Returns the URL for a code, or None if there is no such link.

    A cache hit is not written back.
    """
    raise NotImplementedError("step 2: try the cache, then the follower, then the leader")


def create(services: Services, client: str, key: str, url: str) -> str:
    """Creates a link to `url` and returns its code.

    If there is no idempotency record yet, the request takes one rate-limit token and gets the new
    code `encode(services.next_id())`. If no token is available, it raises `RateLimited` and stores
    nothing.

    A request that finds a record takes no token and returns the record's code. If the record has a
    different URL, it raises `KeyReused` instead.
    """
    raise NotImplementedError("step 3: find or create the record, then store the link")
