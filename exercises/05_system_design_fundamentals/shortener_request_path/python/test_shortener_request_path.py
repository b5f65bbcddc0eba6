from shortener_request_path import KeyReused, RateLimited, Unavailable, create, encode, resolve
from shortener_services import Cached, Down, Link, Services

from practice import TestCase, cases, fresh, mismatch, similar_names

URL, OTHER = "https://shop.test/tea", "https://shop.test/Gâteau/?a#b "
FULL_PATH = ["cache_get", "read_follower", "read_leader", "cache_set"]
CACHE_CALLS = ["cache_get", "cache_set", "cache_delete"]


class Tests(TestCase):
    def test_encodes_numbers_in_base_62(self):
        codes = {100_000: "Q0u", 0: "0", 10: "A", 61: "z", 62: "10", 62**11 - 1: "z" * 11}
        for number, code in codes.items():
            World().expect(f"encode({number})", encode(number), code)

    def test_link_comes_from_the_follower_and_then_from_the_cache(self):
        world, miss = World(0), ["cache_get", "read_follower", "cache_set"]
        for world.now, calls in [(0, miss), (3_599, ["cache_get"]), (3_600, miss)]:
            world.resolve("tea", URL, calls)

    def test_falls_back_to_the_leader_when_the_follower_lags_or_is_down(self):
        for failing in [[], ["read_follower"]]:
            world = World(1)
            world.failing = failing
            for world.now, calls in [(0, FULL_PATH), (3_599, ["cache_get"])]:
                world.resolve("tea", URL, calls)

    def test_unknown_code_is_cached_briefly(self):
        world = World(0)
        for world.now, calls in [(0, FULL_PATH), (4, ["cache_get"]), (5, FULL_PATH)]:
            world.resolve("Tea", None, calls)

    def test_link_is_not_reported_missing_while_the_leader_is_down(self):
        world = World(1)
        for world.failing in [["read_leader"], ["read_follower", "read_leader"]]:
            world.resolve("tea", "Unavailable", FULL_PATH[:3])
        world.now, world.failing = 1, ["read_leader"]
        world.resolve("tea", URL)

    def test_new_link_resolves_immediately(self):
        world = World()
        for client, code in [("ann", "Q0u"), ("bob", "Q0v"), ("cy", "Q0w"), ("di", "Q0x")]:
            world.create("k1", OTHER, code, client)
            world.resolve(code, OTHER)

    def test_everything_works_without_a_cache(self):
        for failing in [CACHE_CALLS, *([call] for call in CACHE_CALLS), []]:
            world = World()
            world.failing, world.nodes = failing, [0] if failing else []
            world.resolve("typo", None, FULL_PATH if failing else FULL_PATH[1:3])
            world.create("k1", URL, "Q0u")
            world.now = 5
            world.resolve("Q0u", URL)

    def test_rate_limit_applies_only_to_new_keys(self):
        world = World()
        for key, code in [("k1", "Q0u"), ("K1", "Q0v"), ("k1", "Q0u"), ("", "Q0w"), ("", "Q0w")]:
            world.create(key, URL, code)
        world.create("k4", URL, "RateLimited")
        world.expect("the number of records:", len(world.records), 3)
        world.create("k1", URL, "Q0u")

    def test_key_cannot_be_reused_for_a_different_url(self):
        world = World()
        world.create("k1", URL, "Q0u")
        for url in [OTHER, URL.upper(), URL + "/", URL[:-1]]:
            world.create("k1", url, "KeyReused")
        world.resolve("Q0u", URL)
        world = World()
        for key, code in [*zip(similar_names("key"), ["Q0u", "Q0v", "Q0w"])] * 2:
            world.create(key, f"{URL}/{key}", code)

    def test_retry_finishes_a_create_that_failed_at_any_call(self):
        writes = ["insert_record", "insert_link"]
        for call in ["find_record", *writes, *(f"the response to {write}" for write in writes)]:
            world = World()
            world.failing = [call]
            world.create("k1", URL, "Unavailable")
            world.failing = []
            world.last_id = 100_001  # Other clients have created links in the meantime.
            code = "Q0u" if world.records else "Q0w"
            world.create("k1", URL, code)
            world.resolve(code, URL)

    def test_first_record_wins_when_two_servers_race_on_a_key(self):
        for url, expected in [(URL, "won"), (OTHER, "KeyReused")]:
            world = World()
            world.rival = Link("won", URL)
            world.create("k1", url, expected)
        world = World()
        world.rival, world.failing = Link("won", URL), ["insert_link"]
        world.create("k1", URL, "Unavailable")

    def test_links_resolve_while_machines_fail_and_recover(self):
        for rng, size in cases(12, 8):
            world, codes = World(), ["Q0u", "Q0v", "Q0w", "Q0x", "Q0y", "Q0z", "Q10", "Q11"]
            for i in range(size):
                world.create(f"k{i}", f"{URL}/{i}", codes[i])
                for j in rng.choices(range(i + 1), k=3):
                    world.nodes = rng.sample(range(5), rng.randint(0, 3))
                    world.failing = rng.sample([*CACHE_CALLS, "read_follower"], rng.randint(0, 2))
                    world.now += 5
                    world.resolve(codes[j], f"{URL}/{j}")


class World(Services):
    def __init__(self, tea_replicated_at=None):
        super().__init__()
        self.log, self.rival = [], None
        if tea_replicated_at is not None:
            self.links["tea"] = (URL, tea_replicated_at)
            self.log.append(f"the link 'tea' reaches the follower at {tea_replicated_at} s")

    def insert_record(self, shard, client, key, link):
        if self.rival:
            self.log.append(f"  just before insert_record, another server records {self.rival}")
            self.records[client, key] = self.rival
        return super().insert_record(shard, client, key, link)

    def insert_link(self, shard, link):
        if link.code not in self.links:
            self.log.append("  just before insert_link, another server caches 'no such link'")
            self.cache[link.code] = (Cached(None), self.now + 5)
        super().insert_link(shard, link)

    def expect(self, what, actual, expected):
        if actual != expected:
            lines = [*self.log[-12:], what]
            raise AssertionError(mismatch("\n".join(lines), repr(expected), repr(actual)))

    def run(self, function, args, expected):
        failing = f", failing: {self.failing}" if self.failing else ""
        nodes = "" if self.nodes else ", no cache nodes"
        call = f"{function.__name__}({', '.join(map(repr, args))})"
        self.log.append(f"at {self.now} s{failing}{nodes}: {call}")
        self.calls.clear()
        try:
            actual = function(self, *fresh(args))
        except (Down, KeyReused, RateLimited, Unavailable) as error:
            actual = type(error).__name__
        self.expect("the result or exception:", actual, expected)

    def resolve(self, code, expected, calls=None):
        self.run(resolve, [code], expected)
        if calls:
            self.expect("the calls:", self.calls, calls)

    def create(self, key, url, expected, client="ann"):
        is_retry = (client, key) in self.records
        self.run(create, [client, key, url], expected)
        self.expect("repeated calls:", [c for c in self.calls if self.calls.count(c) > 1], [])
        is_new = not is_retry and "find_record" not in self.failing
        self.expect("calls to take_token:", self.calls.count("take_token"), int(is_new))
        self.expect("calls to cache_set:", self.calls.count("cache_set"), 0)
        unrecorded = [
            c for c in self.links if Link(c, self.links[c][0]) not in self.records.values()
        ]
        self.expect("links that match no record:", unrecorded, [])
        if expected not in ("KeyReused", "RateLimited", "Unavailable"):
            self.expect("the code's URL on the leader:", self.links.get(expected, [None])[0], url)
            if self.nodes:
                self.expect(
                    "the last call, which must clear a cached miss:", self.calls[-1], "cache_delete"
                )
