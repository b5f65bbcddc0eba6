"""Fix SSRF in a fetcher for user-supplied URLs

Your service downloads profile pictures from URLs that users submit. It already blocks internal
hosts, yet a bug bounty report shows your admin page saved as someone's picture. This is server-side
request forgery (SSRF). Implement a guard that no URL can get around. All network access goes
through `Network`, so read `outbound.py` first.

1. An address is public unless it is in one of the `INTERNAL` networks.
2. An IPv4-mapped IPv6 address, such as `::ffff:10.0.0.5`, counts as the IPv4 address in it.
3. A URL must be well formed, use `http` or `https`, have a host but no credentials, and use port 80
   or 443. Otherwise, raise `Blocked` without any network call for it.
4. If the host has no addresses, or any of them isn't public, raise `Blocked` and send nothing.
5. Send the request to the first address that you validated, even if a second DNS lookup would
   return another one.
6. Follow redirects, which may be relative to the current URL. All rules apply to each target.
7. If there are more than `MAX_REDIRECTS` redirects, raise `Blocked`.
8. Raise `Blocked` as soon as the body exceeds `MAX_BYTES`, without reading another chunk.

Example: `http://pics.example/go` has a public address and redirects to `http://0x7f.1/`, which
resolves to 127.0.0.1. One request is sent, and `fetch` raises `Blocked`.

How it's tested: a fake network records your calls. It opens no sockets, so all addresses are just
data. The ranges that are reserved for documentation, such as 203.0.113.0/24, stand in for the
public internet.
"""

from __future__ import annotations

from urllib.parse import urlsplit

from outbound import INTERNAL, Network  # noqa: F401

MAX_REDIRECTS = 3
MAX_BYTES = 100_000


class Blocked(Exception):
    """The URL isn't safe to fetch."""


def is_public(address: str) -> bool:
    # TODO step 1: classify any IPv4 or IPv6 address correctly
    return not address.startswith(("localhost", "127.", "10.", "172.16.", "192.168."))


def fetch(network: Network, url: str) -> bytes:
    # TODO step 2: validate the URL, and the address that each request really goes to
    if url.startswith("file:") or not is_public(urlsplit(url).netloc):
        raise Blocked("not a public host")
    reply = network.get(url)
    # TODO step 3: keep a huge response from exhausting your memory
    body = b"".join(reply.chunks)
    if len(body) > MAX_BYTES:
        raise Blocked("the picture is too large")
    return body
