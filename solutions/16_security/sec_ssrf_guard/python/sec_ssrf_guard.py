from __future__ import annotations

from ipaddress import IPv6Address, ip_address
from urllib.parse import urljoin, urlsplit

from outbound import INTERNAL, Network, Reply

MAX_REDIRECTS = 3
MAX_BYTES = 100_000


class Blocked(Exception):
    """The URL isn't safe to fetch."""


def is_public(address: str) -> bool:
    ip = ip_address(address)
    if isinstance(ip, IPv6Address) and ip.ipv4_mapped:
        ip = ip.ipv4_mapped
    return not any(ip in network for network in INTERNAL)


def validated_address(network: Network, url: str) -> str:
    parts = urlsplit(url)
    if parts.scheme not in ("http", "https") or parts.port not in (None, 80, 443):
        raise Blocked("unsupported scheme or port")
    if not parts.hostname or "@" in parts.netloc:
        raise Blocked("the URL needs a host without credentials")
    addresses = network.resolve(parts.hostname)
    if not addresses or not all(map(is_public, addresses)):
        raise Blocked("not a public host")
    return addresses[0]


def read_body(reply: Reply) -> bytes:
    body = bytearray()
    for chunk in reply.chunks:
        body += chunk
        if len(body) > MAX_BYTES:
            raise Blocked("the picture is too large")
    return bytes(body)


def fetch(network: Network, url: str) -> bytes:
    try:
        for _ in range(MAX_REDIRECTS + 1):
            address = validated_address(network, url)
            reply = network.get(url, address=address, follow_redirects=False)
            if reply.location is None:
                return read_body(reply)
            url = urljoin(url, reply.location)
    except ValueError as error:
        raise Blocked("malformed URL") from error
    raise Blocked("too many redirects")
