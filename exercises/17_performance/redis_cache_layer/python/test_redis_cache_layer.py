import random
from itertools import product

from fake_redis import Redis, RedisError
from redis_cache_layer import Product, ProductCache, encode, key

from practice import TestCase, Valid, cases, expect, fresh, show


class Tests(TestCase):
    def test_a_miss_is_loaded_and_cached(self):
        Shop().get(3).get(3)

    def test_results_follow_the_order_of_the_ids(self):
        Shop(7).get(7, 3, 7, 9).get(5, 0, 3, 5, 1000, 1000)

    def test_an_empty_request_does_nothing(self):
        Shop(7).get()

    def test_a_missing_product_is_cached_briefly(self):
        Shop().get(9).get(9).get(19, 9, 3)

    def test_a_large_request_takes_two_round_trips(self):
        Shop(4444).get(*range(4000, 5500)).get(*range(4000, 5500))

    def test_ttls_have_jitter(self):
        for first, size in product([100, 4000], [50, 1]):
            shop = Shop()
            for start in range(first, first + 50, size):
                shop.get(*range(start, start + size))
            what = f"different TTLs of 50 consecutive products, loaded {size} at a time"
            expect(what, len(set(shop.redis.ttls.values())), between(10, 50))

    def test_a_corrupt_entry_is_replaced(self):
        for entry, corrupt in product([b'{"id": 3, "price": 1}', b"{", b"", b"\xff"], [3, 9]):
            shop = Shop(1, 19, 20)
            shop.redis.set(key(corrupt), entry, ex=99)
            shop.what += f", {key(corrupt)} is {entry}"
            shop.get(1, corrupt, 19, 20)

    def test_update_deletes_the_key_after_the_write(self):
        for updated in 3, 9, 4:
            shop = Shop(3, 9, 30)
            shop.what += f", update({updated}) and, during its write"
            shop.cache.update(updated, lambda shop=shop: shop.get(3, 4, 9) and None)
            expected = {key(it) for it in (3, 4, 9, 30) if it != updated}
            shop.expect("the keys after the update", sorted(shop.entries()), sorted(expected))
            shop.get(updated)

    def test_a_database_error_propagates_and_changes_nothing(self):
        calls = []
        for kind, (method, argument) in product(
            [ConnectionError, ValueError, RedisError],
            [("get_many", [7, 3, 9]), ("update", 7)],
        ):

            def fail(*ids, kind=kind):
                calls.append(ids)
                raise kind("the database failed")

            shop = Shop(7)
            shop.what += f", the database raises {kind.__name__} in {method}({argument})"
            before = shop.entries()
            with self.assertRaises(kind, msg=shop.what):
                getattr(shop.cache, method)(fresh(argument), fail)
            shop.expect("the values and TTLs", shop.entries(), before)
            shop.expect("calls to the database", len(calls), 1)
            calls.clear()
            shop.get(7, 3, 9)

    def test_get_many_survives_a_broken_connection(self):
        for command, times in product(range(1, 13), [1, 100]):
            shop = Shop(7)
            shop.break_connection(command, times)
            shop.request([7, 3, 9, 3, 4])
            immortal = [name for name, (_, ttl) in shop.entries().items() if ttl is None]
            shop.expect("keys without a TTL", immortal, [])
            shop.redis.failing = range(0)
            shop.what += ", Redis recovers"
            shop.get(7, 3, 9, 4)

    def test_a_failed_read_is_a_miss_for_every_id(self):
        shop = Shop(7)
        shop.break_connection(1, 1)
        shop.expect("the arguments of load", shop.request([7, 3, 7]), [[3, 7]])

    def test_update_survives_a_broken_connection(self):
        shop, writes = Shop(7), []
        shop.break_connection(1, 100)
        shop.cache.update(7, lambda: writes.append(7))
        shop.expect("calls to write in update(7)", len(writes), 1)

    def test_random_requests_and_expirations(self):
        ids = [0, 1, 9, 10, 19, 1000, 6000]
        for rng, size in cases(100, 8):
            shop = Shop()
            for expired in rng.choices(ids, k=size):
                shop.get(*rng.choices(ids, k=rng.randrange(6)))
                shop.redis.delete(key(expired))
                shop.what += f", {expired} expires"


def row(product_id):
    """The database has every product whose ID isn't 9, 19 or above 5,000."""
    return (
        None if product_id in (9, 19) or product_id > 5000 else Product(product_id, product_id * 5)
    )


def between(low, high):
    return Valid(f"{low} to {high}", lambda it: low <= it <= high)


class Shop:
    def __init__(self, *cached):
        random.seed(1)  # In case the jitter is random.
        self.redis, self.what = Redis(), f"{list(cached)} are cached"
        self.cache = ProductCache(self.redis)
        for it in cached:
            self.redis.set(key(it), encode(row(it)), ex=99)

    def expect(self, what, actual, expected):
        expect(f"{self.what}\n{what}", actual, expected)

    def entries(self):
        return {name: (value, self.redis.ttls[name]) for name, value in self.redis.values.items()}

    def break_connection(self, command, times):
        self.what += f", {times} Redis command(s) will fail from number {command} on"
        self.redis.commands, self.redis.failing = 0, range(command, command + times)

    def request(self, ids):
        """Checks the result and the round trips, and returns the arguments of `load`."""
        loads, self.redis.round_trips = [], 0
        self.what += f", get_many({show(ids, 60)})"

        def load(misses):
            loads.append(sorted(misses))
            return [row(it) for it in fresh(loads[-1][::-1]) if row(it)]

        try:
            result = self.cache.get_many(fresh(ids), load)
        except RedisError:
            result = "raises RedisError"
        self.expect("the result", result, [row(it) for it in ids])
        self.expect("round trips", self.redis.round_trips, between(0, bool(ids) + bool(loads)))
        self.expect("calls to load", len(loads), between(0, 1))
        return loads

    def get(self, *ids):
        """Makes a request while Redis is healthy, and checks what it loads and caches."""
        expected = self.entries()
        misses = sorted({it for it in ids if self.redis.values.get(key(it)) != encode(row(it))})
        self.expect("the arguments of load", self.request(list(ids)), [misses] if misses else [])
        for it in misses:
            expected[key(it)] = encode(row(it)), between(300, 360) if row(it) else between(1, 30)
        actual = self.entries()
        for name in expected | actual:
            self.expect(f"the value and TTL of {name}", actual.get(name), expected.get(name))
        return self
