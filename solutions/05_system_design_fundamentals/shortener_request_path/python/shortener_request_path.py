from __future__ import annotations

from contextlib import suppress

from shortener_services import Cached, Down, Link, Services, owner, shard_of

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
    code = ""
    while number:
        number, digit = divmod(number, len(DIGITS))
        code = DIGITS[digit] + code
    return code or DIGITS[0]


def resolve(services: Services, code: str) -> str | None:
    """Returns the URL for a code, or None if there is no such link."""
    node = owner(services.cache_nodes(), code)
    if node is not None:
        # The cache is only an optimization, so a node that is down counts as a miss.
        with suppress(Down):
            entry = services.cache_get(node, code)
            if entry is not None:
                return entry.url

    url = read_database(services, code)
    if node is not None:
        # Cache "no such link" too (negative caching), but briefly, because the link may be created
        # at any moment.
        with suppress(Down):
            services.cache_set(node, code, Cached(url), NEGATIVE_TTL if url is None else TTL)
    return url


def read_database(services: Services, code: str) -> str | None:
    with suppress(Down):
        url = services.read_follower(shard_of(code), code)
        # Links are immutable, so a link on a follower is correct no matter how far it lags.
        if url is not None:
            return url

    # A miss on a follower may be replication lag. Only the leader knows that a link doesn't exist.
    try:
        return services.read_leader(shard_of(code), code)
    except Down as error:
        raise Unavailable from error


def create(services: Services, client: str, key: str, url: str) -> str:
    """Creates a link to `url` and returns its code."""
    try:
        # The idempotency record is written before the link, so every retry gets the same code.
        link = services.find_record(shard_of(key), client, key)
        if link is None:
            if not services.take_token(client):
                raise RateLimited
            link = Link(encode(services.next_id()), url)
            # Another server may have won the race. If so, use its record.
            link = services.insert_record(shard_of(key), client, key, link)

        if link.url != url:
            raise KeyReused

        # Retries do this too, because the first attempt may not have gotten this far.
        services.insert_link(shard_of(link.code), link)
    except Down as error:
        raise Unavailable from error

    # Someone may have requested the code before it existed and left a negative cache entry.
    node = owner(services.cache_nodes(), link.code)
    if node is not None:
        with suppress(Down):
            services.cache_delete(node, link.code)
    return link.code
