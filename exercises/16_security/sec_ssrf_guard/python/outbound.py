"""The service's DNS resolver and HTTP client, and the networks that users must not reach."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from ipaddress import ip_network
from typing import Protocol

INTERNAL = [
    ip_network("0.0.0.0/8"),  # On Linux, 0.0.0.0 reaches this machine.
    ip_network("10.0.0.0/8"),
    ip_network("100.64.0.0/10"),
    ip_network("127.0.0.0/8"),
    ip_network("169.254.0.0/16"),
    ip_network("172.16.0.0/12"),
    ip_network("192.168.0.0/16"),
    ip_network("::/127"),  # The unspecified and loopback addresses.
    ip_network("fc00::/7"),
    ip_network("fe80::/10"),
]


@dataclass
class Reply:
    location: str | None  # The target, if this is a redirect.
    chunks: Iterator[bytes]  # The body, which is downloaded as you iterate.


class Network(Protocol):
    def resolve(self, host: str) -> list[str]:
        """Returns the addresses of a hostname, or of an IP address in any notation."""

    def get(self, url: str, *, address: str | None = None, follow_redirects: bool = True) -> Reply:
        """Sends a request to `address` or, without one, resolves the URL's host itself.

        The URL's host is always used for the `Host` header and for TLS.
        """
