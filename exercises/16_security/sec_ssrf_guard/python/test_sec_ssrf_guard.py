import socket
from ipaddress import ip_address
from unittest.mock import patch
from urllib.parse import urljoin, urlsplit

from outbound import INTERNAL, Reply
from sec_ssrf_guard import Blocked, fetch, is_public

from practice import Rejected, TestCase, expect

PICS, PUBLIC, CDN = "http://pics.example", "203.0.113.7", "2001:db8::7"
BLOCKED = "raises Blocked"
DNS = {
    "pics.example": [PUBLIC],
    "10.cdn.example": [CDN, "198.51.100.1"],
    "admin.example": ["10.0.0.5"],
    "mixed.example": [PUBLIC, "10.0.0.5", CDN],
    "dual.example": [PUBLIC, "::1"],
    **dict.fromkeys(["localhost", "0x7f.1", "2130706433"], ["127.0.0.1"]),
}
BAD_HOSTS = [
    "127.0.0.1",
    "admin.example",
    "LOCALHOST",
    "0x7f.1",
    "2130706433",
    "[::1]",
    "[::ffff:7f00:1]",
    "mixed.example",
    "dual.example",
    "unknown.example",
]
BAD_URLS = [
    "gopher://pics.example:80/",
    "httpx://pics.example/",
    "file:///picture.png",
    f"{PICS}:6379/",
    f"{PICS}:0/",
    f"{PICS}:65616/",
    f"{PICS}:x/",
    "http://ann@pics.example/",
    "http://:secret@pics.example/",
    "http://:80/",
    "http://[::1/",
]


class Tests(TestCase):
    def test_classifies_both_ends_of_every_network(self):
        for network in INTERNAL:
            ends = [(network[0], False), (network[-1], False), (network[-1] + 1, True)]
            for ip, public in ends + ([(network[0] - 1, True)] if int(network[0]) else []):
                mapped = [f"::ffff:{ip}", f"0::FFFF:{int(ip) >> 16:x}:{int(ip) & 0xFFFF:x}"]
                for text in [str(ip), *(mapped if ip.version == 4 else [])]:
                    expect(f"is_public({text!r})", is_public(text), public)

    def test_fetches_public_urls(self):
        for url in (
            f"{PICS}/a@2x.png?v=1",
            "HTTPS://PICS.example/",
            f"{PICS}:443/",
            f"http://{PUBLIC}:80/",
        ):
            FakeNetwork().check(url, b"png", f"{url.lower()} at {PUBLIC}")
        for url in ("https://10.cdn.example/", f"http://[{CDN}]/"):
            FakeNetwork().check(url, b"png", f"{url} at {CDN}")

    def test_rejects_bad_urls_before_any_network_call(self):
        for url in [*BAD_URLS, "//pics.example/", "pics.example", "http:///a", "httpſ://a/", ""]:
            network = FakeNetwork()
            network.check(url, BLOCKED)
            expect(f"fetch({url!r}): the DNS lookups", network.lookups, [])

    def test_blocks_internal_hosts_under_any_name(self):
        for host in BAD_HOSTS:
            for scheme in ("http", "https"):
                FakeNetwork().check(f"{scheme}://{host}/", BLOCKED)

    def test_dns_rebinding_cannot_change_the_destination(self):
        first, second = f"{PICS}/go", "https://10.cdn.example/"
        FakeNetwork(rebind=True).check(first, b"png", f"{first} at {PUBLIC}")
        FakeNetwork({first: second}, rebind=True).check(
            first, b"png", f"{first} at {PUBLIC}", f"{second} at {CDN}"
        )
        network = FakeNetwork({first: "/again"}, rebind=True)
        network.fetch(first)
        expect(
            "the internal requests after a redirect to the same, rebound host",
            [it for it in network.requests if PUBLIC not in it],
            [],
        )

    def test_every_redirect_is_validated(self):
        for target in [
            f"{start}//{host}/" for start in ("http:", "") for host in BAD_HOSTS
        ] + BAD_URLS:
            for hops in (1, 3):
                urls = [f"{PICS}/{n}" for n in range(hops)]
                FakeNetwork(zip(urls, [*urls[1:], target])).check(
                    urls[0], BLOCKED, *(f"{url} at {PUBLIC}" for url in urls)
                )

    def test_follows_up_to_three_redirects(self):
        urls = [f"{PICS}/go", *(f"https://10.cdn.example/{path}" for path in ("a/b", "a/c", "d"))]
        requests = [f"{urls[0]} at {PUBLIC}", *(f"{url} at {CDN}" for url in urls[1:])]
        FakeNetwork(zip(urls, [urls[1], "c", "/d"])).check(urls[0], b"png", *requests)
        FakeNetwork(zip(urls, [urls[1], "c", "/d", "e"])).check(urls[0], BLOCKED, *requests)

    def test_stops_reading_at_the_size_limit(self):
        full = [b"x" * 25_000] * 4
        for redirects in ({}, {f"{PICS}/": "/b"}):
            body = FakeNetwork(redirects, full).fetch(f"{PICS}/")
            expect("the result for a body of 100,000 bytes", summary(body), "100,000 bytes")
            expect("the distinct bytes in that result", bytes(sorted(set(body))), b"x")
            for more in (0, 50):
                network = FakeNetwork(redirects, full + [b"x"] * (1 + more))
                expect(
                    "the result for a body of over 100,000 bytes",
                    summary(network.fetch(f"{PICS}/")),
                    BLOCKED,
                )
                expect(
                    "the chunks read after the limit was exceeded",
                    more - len(list(network.chunks)),
                    0,
                )


class FakeNetwork:
    """With `rebind`, a name resolves to a loopback address from its second lookup on."""

    def __init__(self, redirects=(), chunks=(b"p", b"", b"ng"), rebind=False):
        self.redirects, self.chunks, self.rebind = dict(redirects), iter(chunks), rebind
        self.lookups, self.requests = [], []

    def resolve(self, host):
        self.lookups.append(host)
        try:
            ip_address(host)
        except ValueError:
            rebound = self.rebind and self.lookups.count(host) > 1
            return ["127.0.0.1"] if rebound else list(DNS.get(host.lower(), []))
        return [host]

    def get(self, url, *, address=None, follow_redirects=True):
        address = address or next(iter(self.resolve(urlsplit(url).hostname or "")), "nowhere")
        self.requests.append(f"{url.lower()} at {address}")
        if len(self.requests) > 20:
            raise Rejected("fetch is still following redirects after 20 requests")
        location = self.redirects.get(url)
        if location and follow_redirects:
            return self.get(urljoin(url, location))
        return Reply(location, iter([b"moved"]) if location else self.chunks)

    def fetch(self, url):
        def refuse(*args, **kwargs):
            raise Rejected("use the `network` argument instead of real sockets or DNS")

        names = ["socket", "getaddrinfo", "gethostbyname", "gethostbyname_ex"]
        with patch.multiple(socket, **dict.fromkeys(names, refuse)):
            try:
                return fetch(self, url)
            except Blocked:
                return BLOCKED

    def check(self, url, wanted, *requests):
        what = f"fetch({url!r})" + (
            f" with the redirects {self.redirects}" if self.redirects else ""
        )
        if self.rebind:
            what += ", where a second lookup returns 127.0.0.1"
        result = self.fetch(url)
        expect(f"{what}: the requests sent", self.requests, list(requests))
        expect(what, result, wanted)


def summary(result):
    return f"{len(result):,} bytes" if isinstance(result, (bytes, bytearray)) else result
