import hashlib
import tracemalloc
from itertools import permutations

from hash_ring_virtual_nodes import HashRing

from practice import (
    OverBudget,
    TestCase,
    cases,
    counted,
    fresh,
    mismatch,
    random_calls,
    similar_names,
)

KEYS = ["", " Key ", "clé", *(f"user:{i}" for i in range(12))]


class Tests(TestCase):
    def test_key_belongs_to_the_next_point(self):
        check(adding("abc"), example_hash, ["0", "15", "70", "10", "20", "60", "90", "91"])
        check(adding("abc"), keys=[*KEYS, "a#0", "a#99", "b#0", "b#99", "b#100", "c#100"])

    def test_large_positions_are_compared_exactly(self):
        check(adding("abc"), example_hash_plus_2_to_the_63, ["15", "31", "61", "91"], counts=[3])

    def test_node_name_can_be_empty(self):
        check([*adding(["", "a"]), ("remove", "")], counts=[2])
        check(adding(["", "a"]), keys=[f"#{i}" for i in range(10)], counts=[2])

    def test_ring_without_points_has_no_owner(self):
        check([("remove", "a"), ("add", "a", 0), ("add", "a", 1), ("remove", "a")])

    def test_weight_defaults_to_1(self):
        check([("add", "a"), ("add", "b", 1)])

    def test_adding_a_node_again_replaces_its_weight(self):
        check([("add", "a", 3), ("add", "b", 1), ("add", "a", 1), ("add", "b", 2), ("add", "b", 0)])

    def test_insertion_order_does_not_matter_when_points_collide(self):
        for nodes in permutations(["n10", "n9", "Z"]):
            check(adding(nodes), sha256_mod_64)
        check(adding(similar_names("node")), sha256_mod_64)

    def test_removing_a_node_keeps_the_points_of_other_nodes(self):
        nodes = ["n1", "n10", "n1#2"]
        for node in [*nodes, "n"]:
            check([*adding(nodes), ("remove", node), ("remove", node)], sha256_mod_64)

    def test_replicas_are_distinct_nodes_in_ring_order(self):
        check(adding("abc"), example_hash, ["70", "25", "60", "95"], counts=[3, 2, 1, 0])

    def test_replicas_continue_past_a_long_run_of_one_node(self):
        check([("add", "a", 25), *adding("bc")], example_hash, ["0", "25"], counts=[2, 3])

    def test_there_are_no_more_replicas_than_nodes(self):
        check([("add", "z", 0), *adding("ab"), ("remove", "a")], counts=[2, 3, 50])

    def test_keys_move_only_to_a_new_node(self):
        ring, keys = HashRing(sha256), [f"user:{i}" for i in range(2_000)]
        for node in "abc":
            ring.add(node, 1)
        before = [ring.owner(key) for key in keys]
        ring.add("d", 1)
        moved = [new for old, new in zip(before, map(ring.owner, keys)) if old != new]
        if set(moved) != {"d"} or not 400 <= len(moved) <= 600:
            what = "d joins a, b and c, which own 2,000 keys"
            actual = f"{len(moved)} move, {moved.count('d')} of them to d"
            self.fail(mismatch(what, "about 500 move, all to d", actual))

    def test_matches_the_model_on_random_changes(self):
        for rng, size in cases(16, 8):
            nodes = rng.sample(similar_names("node"), 4)
            steps = random_calls(
                rng, size, ("add", nodes), ("add", nodes, range(3)), ("remove", nodes)
            )
            check(steps, rng.choice([sha256, sha256_mod_64]), rng.sample(KEYS, 5), [2, 4])

    def test_lookup_does_not_scan_or_copy_the_ring(self):
        used = {"hashes": 0, "comparisons": 0}

        def counting(name):
            def compare(a, b):
                used["comparisons"] += 1
                return getattr(int, name)(a, b)

            return compare

        methods = {
            f"__{op}__": counting(f"__{op}__") for op in ["lt", "le", "gt", "ge", "eq", "ne"]
        }
        position = type("Position", (int,), {**methods, "__hash__": int.__hash__})

        def hash_fn(text):
            used["hashes"] += 1
            # A node's points come in ascending order, which makes the ring quick to build.
            node, _, number = text.partition("#")
            return position(int(number) * 10 + int(node) if number else int(text))

        ring = HashRing(hash_fn)
        for node in "1234":
            ring.add(node, 25)
        ring.owner("0"), ring.replicas("0", 3)  # A ring may build its index on first use.
        for key in ["5", "12345", "24990", "99999"]:
            for method, *args in [("owner", key), ("replicas", key, 3)]:
                used.update(hashes=0, comparisons=0)
                tracemalloc.start()
                try:
                    getattr(ring, method)(*args)
                    used["bytes of memory"] = tracemalloc.get_traced_memory()[1]
                finally:
                    tracemalloc.stop()
                for what, limit in [
                    ("hashes", 1),
                    ("comparisons", 100),
                    ("bytes of memory", 10_000),
                ]:
                    if used[what] > limit:
                        call = f"{method}({', '.join(map(repr, args))})"
                        self.fail(
                            f"{call} on 10,000 points: too many {what} (the limit is {limit:,})"
                        )

    def test_lookup_reaches_its_first_point_by_index(self):
        ring = HashRing(
            lambda text: int(text[2:]) * 10 + int(text[0]) if "#" in text else int(text)
        )
        for node in "1234":
            ring.add(node, 25)
        ring.owner("0"), ring.replicas("0", 3)
        limit_reads(ring, 2 * 2_000)  # This allows any slice that is within the memory limit.
        try:
            ring.owner("12345"), ring.replicas("12355", 3)
        except OverBudget:
            raise AssertionError(
                "owner and replicas on 10,000 points: over 2,000 list items read per lookup\n"
                "Access the points by index. Even `islice` reads every item that it skips."
            ) from None


def sha256(text):
    return int.from_bytes(hashlib.sha256(text.encode()).digest()[:8], "big")


def sha256_mod_64(text):
    return sha256(text) % 64


def example_hash(text):
    """Places the points as in the statement's example. A key is its own position."""
    node, _, number = text.partition("#")
    return (
        {"a": [10, 30], "b": [20, 90], "c": [60, 60]}[node][int(number) % 2]
        if number
        else int(text)
    )


def example_hash_plus_2_to_the_63(text):
    return example_hash(text) + 2**63


def check(steps, hash_fn=sha256, keys=KEYS, counts=()):
    """Runs steps such as ("add", "a", 1), and compares lookups with a linear scan after each."""
    ring, weights, log = HashRing(hash_fn), {}, [f"HashRing({hash_fn.__name__})"]
    for method, node, *weight in steps:
        getattr(ring, method)(fresh(node), *weight)
        weights[node] = weight[0] if weight else int(method == "add")
        log.append(f"{method}({', '.join(map(repr, [node, *weight]))})")
        points = sorted((hash_fn(f"{n}#{i}"), n) for n in weights for i in range(100 * weights[n]))
        for key in keys:
            start = hash_fn(key)
            order = [n for at, n in points if at >= start] + [n for _, n in points]
            order = list(dict.fromkeys(order))
            results = [(f"owner({key!r})", ring.owner(fresh(key)), order[0] if order else None)]
            results += [
                (f"replicas({key!r}, {n})", ring.replicas(fresh(key), n), order[:n]) for n in counts
            ]
            for call, actual, expected in results:
                if actual != expected:
                    what = f"{', '.join(log)}\n{call}, where the key's hash is {start}"
                    raise AssertionError(mismatch(what, repr(expected), repr(actual)))


def adding(nodes):
    return [("add", node, 1) for node in nodes]


def limit_reads(ring, limit):
    """Makes the ring's long lists count their reads, because a scan needn't compare anything."""
    for name in [*getattr(ring, "__dict__", ()), *getattr(ring, "__slots__", ())]:
        points = getattr(ring, name, None)
        if type(points) in (list, tuple) and len(points) > limit:
            setattr(ring, name, counted(points, limit, type(points)).build(points))
