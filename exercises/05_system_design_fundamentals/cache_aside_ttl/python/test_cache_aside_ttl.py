from itertools import product
from random import Random
from types import SimpleNamespace

from cache_aside_backends import CacheError, Entry, SourceError
from cache_aside_ttl import CacheAside

from practice import TestCase, Valid, cases, fresh, mismatch, random_calls, similar_names

MISS = ["cache.get", "source.read", "cache.set"]


class Tests(TestCase):
    def test_miss_fills_the_cache_and_hit_skips_the_source(self):
        for key, value in [("7", "tea"), (" Thé ", " Café "), ("", "")]:
            world = World({key: value})
            world.get(key, value, MISS)
            world.now += 59
            world.get(key, value, ["cache.get"])

    def test_missing_row_is_cached_briefly(self):
        world = World({"7": "tea"})
        for world.now, calls in [(50, MISS), (54.5, ["cache.get"]), (55, MISS)]:
            world.get("8", None, calls)

    def test_entry_is_not_served_at_its_expiration_time(self):
        for old, new in [("tea", "coffee"), ("tea", None), (None, "cake")]:
            world = World({"7": new} if new else {}, {"7": Entry(old, 50.5)})
            world.get("7", old, ["cache.get"])
            world.now = 50.5
            world.get("7", new, MISS)

    def test_source_error_propagates_and_is_not_cached(self):
        for entries in [{}, {"7": Entry("old", 10)}]:
            world = World({"7": "tea"}, entries, ["source.read"])
            world.get("7", SourceError, ["cache.get", "source.read"])
            world.failing = []
            world.log.append("the source recovers")
            world.get("7", "tea", MISS)

    def test_put_is_visible_immediately(self):
        for rows, value in product([{"8": "tea"}, {}], ["cake", "tea", ""]):
            world = World(rows, {"7": Entry("milk", 99)})
            world.get("8", rows.get("8"), MISS)
            world.put("8", value)
            world.get("8", value, MISS)
            world.get("7", "milk", ["cache.get"])

    def test_concurrent_read_during_put_leaves_no_stale_value(self):
        world = World({"7": "tea"})
        world.before_write = lambda: world.new_server().get("7")
        world.run("put", "7", "coffee")
        world.log.append("another server ran get('7') just before the source applied the write")
        world.get("7", "coffee", MISS)

    def test_failed_write_deletes_the_entry_too(self):
        world = World({"7": "tea"}, {"7": Entry("tea", 99)}, ["source.write"])
        world.put("7", "coffee", SourceError)
        world.expect("the cache:", world.entries, {})

    def test_cache_error_never_reaches_the_caller(self):
        names = ["cache.get", "cache.set", "cache.delete", "source.read", "source.write"]
        for flags, value in product(product([False, True], repeat=5), ["tea", None]):
            failing = [name for name, fails in zip(names, flags) if fails]
            world = World({"7": value} if value else {}, failing=failing)
            if "source.read" in failing:
                world.get("7", SourceError, MISS[:2])
            else:
                world.get("7", value, MISS)
            world.put("7", "coffee", SourceError if "source.write" in failing else None)

    def test_matches_the_model_on_random_calls(self):
        for rng, size in cases(30, 20):
            world, keys = World({}), rng.sample(similar_names("key"), 3)
            get, put = ("get", keys), ("put", keys, ["", "tea", "None"])
            for method, key, *value in random_calls(rng, size, get, get, put):
                world.now += rng.choice([0, 0, 2.5, 30])
                world.failing = rng.choice([[], [], [], ["cache.get"], ["cache.set"]])
                world.log += [f"{name} fails in the next call" for name in world.failing]
                entry = None if "cache.get" in world.failing else world.entries.get(key)
                if method == "put":
                    world.put(key, *value)
                else:
                    is_hit = entry is not None and world.now < entry.expires
                    world.get(key, world.rows.get(key), MISS[:1] if is_hit else MISS)

    def test_jitter_comes_from_rng(self):
        world, rng = World({"7": "tea"}), Random(1)
        world.server = CacheAside(world.cache, world.source, lambda: world.now, rng)
        world.get("7", "tea", MISS)
        world.expect("`rng` was used:", rng.getstate() != Random(1).getstate(), True)

    def test_jitter_is_uniform_and_new_every_time(self):
        world, ttls = World({"7": "tea"}, now=1_700_000_000), []
        for _ in range(1_000):
            world.entries.clear()
            del world.log[3:]
            world.get("7", "tea", MISS)
            ttls.append(world.entries["7"].expires - world.now)
        world.log.append("this miss was repeated 1,000 times")
        for low, high in [(60, 62), (62, 64), (64, 66), (66, 68), (68, 70)]:
            share = sum(low <= ttl <= high for ttl in ttls) / len(ttls)
            about = Valid("about 0.2", lambda share: 0.12 < share < 0.36)
            world.expect(f"the share of TTLs from {low} to {high} s:", share, about)


class World:
    """A cache and a source that record their calls. The calls in `failing` raise an exception."""

    def __init__(self, rows, entries=(), failing=(), now=50):
        self.rows, self.entries, self.failing, self.now = dict(rows), dict(entries), failing, now
        self.calls, self.before_write = [], lambda: None
        self.log = [f"rows: {self.rows}", f"cache: {self.entries}", f"failing: {list(failing)}"]
        self.cache = SimpleNamespace(
            get=lambda key: self.call("cache.get").entries.get(key),
            set=lambda key, entry: self.call("cache.set").entries.update({key: entry}),
            delete=lambda key: self.call("cache.delete").entries.pop(key, None),
        )
        self.source = SimpleNamespace(
            read=lambda key: self.call("source.read").rows.get(key), write=self.write
        )
        self.server = self.new_server()

    def new_server(self):
        return CacheAside(self.cache, self.source, lambda: self.now, Random(1))

    def call(self, name):
        self.calls.append(name)
        if name in self.failing:
            raise CacheError if name.startswith("cache") else SourceError
        return self

    def write(self, key, value):
        self.before_write()
        self.call("source.write").rows[key] = value

    def expect(self, what, actual, expected):
        if expected != actual:
            lines = [*self.log, what]
            raise AssertionError(mismatch("\n".join(lines), repr(expected), repr(actual)))

    def run(self, method, *args):
        self.log.append(f"at {self.now}: {method}({', '.join(map(repr, args))})")
        self.calls.clear()
        try:
            return getattr(self.server, method)(*fresh(args))
        except (CacheError, SourceError) as error:
            return type(error)

    def get(self, key, expected, calls):
        self.expect("the result or exception:", self.run("get", key), expected)
        self.expect("the calls:", self.calls, calls)
        if calls == MISS and "cache.set" not in self.failing:
            low, high = (5, 5) if expected is None else (60, 70)
            entry = Valid(
                f"{expected!r} with a TTL of {'5' if expected is None else '60 to 70'} s",
                lambda e: e.value == expected and self.now + low <= e.expires <= self.now + high,
            )
            self.expect("the cache entry:", self.entries.get(key), entry)

    def put(self, key, value, expected=None):
        self.expect("the result or exception:", self.run("put", key, value), expected)
        self.expect("the calls:", self.calls, ["source.write", "cache.delete"])
