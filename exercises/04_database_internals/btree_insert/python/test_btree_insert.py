import operator
from itertools import product
from math import inf
from random import Random
from unittest.mock import patch

from btree_insert import BPlusTree, Internal, Leaf

from practice import LARGE_IDS, TestCase, cases, check_calls, fresh, mismatch, random_calls


def draw(node):
    if isinstance(node, Leaf):
        return f"[{' '.join(map(str, node.keys))}]"
    keys = [f" {key} " for key in node.keys] + [""] * len(node.children)
    return f"({''.join(draw(child) + key for child, key in zip(node.children, keys))})"


def same(what, expected, actual):
    if expected != actual:
        raise AssertionError(mismatch(what, expected, actual))


def attempt(what, function, *args):
    try:
        return function(*args)
    except (LookupError, AttributeError, TypeError) as error:
        raise AssertionError(f"{what}\nraised {type(error).__name__}") from error


def build(max_keys, rows, fanout):
    """Returns a tree with one leaf for each row of keys. Each value equals its key."""
    level = [(row[0], Leaf(list(row), list(row))) for row in rows]
    for (_, leaf), (_, right) in zip(level, level[1:]):
        leaf.next = right
    while len(level) > 1:
        groups = [list(zip(*level[i : i + fanout])) for i in range(0, len(level), fanout)]
        level = [(keys[0], Internal(list(keys[1:]), list(nodes))) for keys, nodes in groups]
    tree = BPlusTree(max_keys)
    tree.root = level[0][1]
    return tree


def violations(node, max_keys, leaves, lo=-inf, hi=inf, depth=0):
    """Yields the rules that a subtree breaks, and collects its leaves with their depths."""
    keys, is_leaf = list(node.keys), isinstance(node, Leaf)
    fewest = (max_keys + is_leaf) // 2 if depth else 1
    if not fewest <= len(keys) <= max_keys:
        yield f"the node with the keys {keys} must have {fewest} to {max_keys} keys (rules 2 and 3)"
    if keys != sorted(set(keys)) or not lo <= keys[0] <= keys[-1] < hi:
        yield f"the keys {keys} must be ascending, at least {lo} and less than {hi} (rule 1)"
    if len(node.values if is_leaf else node.children) != len(keys) + (not is_leaf):
        yield f"the node with the keys {keys} has the wrong number of values or children"
    if is_leaf:
        leaves.append((depth, node))
    else:
        for child, start, end in zip(node.children, [lo, *keys], [*keys, hi]):
            yield from violations(child, max_keys, leaves, start, end, depth + 1)


def check_inserts(max_keys, keys):
    tree, model = BPlusTree(max_keys), {}
    for value, key in enumerate(keys):
        before, node, full = draw(tree.root), tree.root, []
        while isinstance(node, Internal):
            full.append(len(node.keys) == max_keys)
            node = node.children[sum(separator <= key for separator in node.keys)]
        full.append(len(node.keys) == max_keys and key not in model)
        splits = [*reversed(full), False].index(False)

        what = f"max_keys {max_keys}, insert({key}, {value})\nbefore: {before}"
        previous, leaves = attempt(what, tree.insert, fresh(key), value), []
        after = draw(tree.root)
        what += f"\nafter:  {after}"
        same(f"{what}\nthe return value", model.get(key), previous)
        model[key] = value
        for violation in violations(tree.root, max_keys, leaves):
            raise AssertionError(f"{what}\n{violation}")
        same(f"{what}\nthe number of different leaf depths", 1, len(dict(leaves)))
        entries = [entry for _, leaf in leaves for entry in zip(leaf.keys, leaf.values)]
        same(f"{what}\nthe entries in the leaves", sorted(model.items()), entries)
        added = sum(after.count(bracket) - before.count(bracket) for bracket in "([")
        same(f"{what}\nthe number of new nodes", splits + (splits == len(full)), added)
        for (_, leaf), (_, right) in zip(leaves, [*leaves[1:], (0, None)]):
            if leaf.next is not right:
                wanted, actual = [it and draw(it) for it in (right, leaf.next)]
                raise AssertionError(
                    f"{what}\n{draw(leaf)}.next is {actual}, not the leaf {wanted}"
                )
    what = f"on {draw(tree.root)}"
    same(f"get for each key {what}", list(model.values()), [tree.get(fresh(k)) for k in model])
    same(f"scan(-99, 999) {what}", sorted(model.items()), list(tree.scan(-99, 999)))


class CountedKey(int):
    comparisons = 0
    __hash__ = int.__hash__


def counting(compare):
    def method(self, other):
        CountedKey.comparisons += 1
        return compare(int(self), int(other))

    return method


for name in ["lt", "le", "eq", "ne", "gt", "ge"]:
    setattr(CountedKey, f"__{name}__", counting(getattr(operator, name)))

ROWS = [[key, key + 2] for key in range(0, 36, 4)]
KEYS = range(0, 36, 2)


class Model(dict):
    def insert(self, key, value):
        previous, self[key] = self.get(key), value
        return previous

    def scan(self, lo, hi):
        return [(key, self[key]) for key in sorted(self) if lo <= key < hi]


class Tests(TestCase):
    def test_get_finds_only_the_keys_that_exist(self):
        same("get(1) on an empty tree", None, BPlusTree(3).get(1))
        tree = build(3, ROWS, 3)
        for key in range(-1, 37):
            what = f"get({key}) on {draw(tree.root)}"
            same(what, key if key in KEYS else None, attempt(what, tree.get, key))

    def test_scan_yields_a_half_open_range(self):
        same("scan(0, 9) on an empty tree", [], list(BPlusTree(3).scan(0, 9)))
        tree = build(3, ROWS, 3)
        shape = draw(tree.root)
        for lo, hi in product(range(-1, 37), repeat=2):
            expected = [(key, key) for key in KEYS if lo <= key < hi]
            what = f"scan({lo}, {hi}) on {shape}"
            same(what, expected, attempt(what, list, attempt(what, tree.scan, lo, hi)))

    def test_scan_descends_once_and_stops_at_the_end_of_the_range(self):
        def read(node, name):
            if name in ("keys", "values", "children", "next"):
                nodes.add(id(node))
            return object.__getattribute__(node, name)

        tree, nodes = build(3, ROWS, 3), set()
        shape = draw(tree.root)
        with patch.object(Leaf, "__getattribute__", read):
            with patch.object(Internal, "__getattribute__", read):
                for lo, hi in product(range(-1, 37), range(-1, 37, 3)):
                    nodes.clear()
                    list(tree.scan(lo, hi))
                    limit = 4 + len({key // 4 for key in KEYS if lo <= key < hi})
                    if len(nodes) > limit:
                        same(
                            f"nodes read by scan({lo}, {hi}) on {shape}",
                            f"at most {limit}",
                            len(nodes),
                        )

    def test_insert_keeps_a_leaf_sorted(self):
        check_inserts(5, [20, 0, 30, -10, 10])

    def test_insert_replaces_a_value_without_splitting(self):
        check_inserts(3, [1, 2, 3, 1, 3, 2, 1])

    def test_none_is_an_ordinary_value(self):
        tree = BPlusTree(3)
        tree.insert(1, None)
        same("scan(0, 9) after insert(1, None)", [(1, None)], list(tree.scan(0, 9)))
        tree.insert(1, 5)
        same("scan(0, 9) after insert(1, None) and insert(1, 5)", [(1, 5)], list(tree.scan(0, 9)))

    def test_leaf_splits_when_it_overflows(self):
        for max_keys in range(3, 9):
            check_inserts(max_keys, [*range(0, 2 * max_keys + 2, 2), 1, 3, 5, 7])

    def test_internal_node_splits_when_it_overflows(self):
        check_inserts(3, range(1, 11))
        check_inserts(3, [LARGE_IDS[0] + n for n in range(10)] * 2)

    def test_invariants_hold_for_any_insertion_order(self):
        rng = Random(1)
        for max_keys in range(3, 9):
            keys = range(-20, max_keys * 6 + 10)
            for order in [keys, keys[::-1], rng.sample(keys, len(keys)), rng.choices(keys, k=70)]:
                check_inserts(max_keys, order)

    def test_matches_the_model_on_random_calls(self):
        keys = [base + n for base in (0, *LARGE_IDS) for n in range(-2, 2)]
        insert = ("insert", keys, [None, 0, "", "tea", (1, 2)])
        for rng, size in cases(30, 50):
            calls = random_calls(rng, size, insert, insert, ("get", keys), ("scan", keys, keys))
            check_calls("BPlusTree(3)", BPlusTree(3), Model(), calls)

    def test_nodes_are_searched_with_binary_search(self):
        tree = build(500, [range(start, start + 800, 2) for start in range(0, 200_000, 800)], 501)
        for key, (method, *value) in product(
            [0, 401, 100_400, 199_998, 199_999], [["get"], ["insert", 1]]
        ):
            CountedKey.comparisons = 0
            getattr(tree, method)(CountedKey(key), *value)
            if CountedKey.comparisons > 80:
                what = f"{method} with the key {key}, on 250 leaves with 400 keys each"
                same(what, "at most 80 comparisons", "more than 80")

    def test_insert_that_splits_a_leaf_stays_within_the_comparison_limit(self):
        rows = [range(start, start + 1000, 2) for start in range(0, 100_000, 1000)]
        for i in (0, -1):
            rows[i] = [CountedKey(key) for key in rows[i]]
        tree = build(500, rows, 501)
        for key in [1, 99_001]:
            CountedKey.comparisons = 0
            tree.insert(CountedKey(key), 1)
            if CountedKey.comparisons > 80:
                what = f"insert with the key {key}, on 100 full leaves with 500 keys each"
                same(what, "at most 80 comparisons", "more than 80")
