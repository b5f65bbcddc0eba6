"""Builds inputs: linked lists, trees, random cases and values that expose common mistakes."""

from __future__ import annotations

import random
from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any

from practice_results import (
    SCALARS,
    Argument,
    Rejected,
    show,
)
from prelude import ListNode, TreeNode

__unittest = __tracebackhide__ = True  # unittest and pytest omit this file from tracebacks.

# Python shares the integers up to 256, so only larger ones tell `is` from `==`. See `fresh`.
LARGE_IDS = (257, 1_000, 2**53 + 1)


def make_list(values: Sequence[int]) -> ListNode | None:
    head = None
    for value in reversed(values):
        head = ListNode(value, head)
    return head


def make_tree(values: Sequence[int | None]) -> TreeNode | None:
    """Builds a tree from its values in level order, where None is a missing child."""
    nodes = [None if value is None else TreeNode(value) for value in values]
    children = iter(nodes[1:])
    for node in filter(None, nodes):
        node.left, node.right = next(children, None), next(children, None)
    return nodes[0] if nodes else None


linked = partial(Argument, build=make_list)
tree = partial(Argument, build=make_tree)


def _walk(start: Any, kind: str, *links: str) -> list[Any]:
    nodes, seen = [start], set()
    for node in nodes:
        if node is not None:
            if not hasattr(node, links[0]):
                raise Rejected(f"expected a {kind} or None, but found {show(node)}")
            if id(node) in seen:
                raise Rejected("the result has a cycle, or links to the same node twice")
            seen.add(id(node))
            for link in links:
                nodes.append(getattr(node, link))
    while nodes and nodes[-1] is None:
        nodes.pop()
    return nodes


def list_nodes(head: Any) -> list[Any]:
    return _walk(head, "ListNode", "next")


def tree_nodes(root: Any) -> list[Any]:
    """Returns the nodes in level order, where None is a missing child."""
    return _walk(root, "TreeNode", "left", "right")


def list_values(head: Any) -> list[Any]:
    return [node.val for node in list_nodes(head)]


def tree_values(root: Any) -> list[Any]:
    return [None if node is None else node.val for node in tree_nodes(root)]


def random_tree(rng: random.Random, values: Sequence[int]) -> list[Any]:
    """Arranges `values` in a tree of random shape and returns it in level order."""
    top = TreeNode()
    free = [(top, "left")]
    for value in values:
        node = TreeNode(value)
        setattr(*free.pop(rng.randrange(len(free))), node)
        free += [(node, "left"), (node, "right")]
    return tree_values(top.left)


def cases(count: int, max_size: int, min_size: int = 1) -> Iterator[tuple[random.Random, int]]:
    """Yields a seeded generator and a size `count` times, smallest sizes first."""
    rng = random.Random(1)
    for i in range(count):
        yield rng, min_size + i * (max_size - min_size + 1) // count


def random_calls(rng: random.Random, count: int, *methods: Sequence[Any]) -> Iterator[Any]:
    """Yields up to `count` calls such as `("put", "a", 1)`, given `("put", keys, values)`.

    Each argument is drawn from a sequence, or from a function that returns the values that are
    valid at that point. If there are none, the call is skipped. Repeat a method to favor it.
    """
    for name, *arguments in rng.choices(methods, k=count):
        choices = [values() if callable(values) else values for values in arguments]
        if all(choices):
            yield (name, *map(rng.choice, choices))


def fresh(value: Any) -> Any:
    """Returns an equal value made of new objects, as if it had arrived over the network.

    Python always shares small integers and one-letter strings. Objects other than integers,
    strings, built-in collections and frozen dataclasses are returned as they are.
    """
    kind = type(value)
    if kind is str:
        return (value + " ")[:-1]
    if kind is int:
        return value + 1 - 1
    if kind in (list, tuple, set):
        return kind(map(fresh, value))
    if kind is dict:
        return {fresh(key): fresh(item) for key, item in value.items()}
    if hasattr(kind, "__dataclass_params__") and kind.__dataclass_params__.frozen:
        fields = [name for name, field in kind.__dataclass_fields__.items() if field.init]
        return kind(**{name: fresh(getattr(value, name)) for name in fields})
    return value


def fresh_if_small(value: Any) -> Any:
    """Like `fresh`, but skips long lists, because those test speed and are slow to copy."""
    if type(value) in (list, tuple) and len(value) <= 16:
        return type(value)(map(fresh_if_small, value))
    return fresh(value) if type(value) in SCALARS else value


def similar_names(name: str) -> list[str]:
    """Returns `name` and others that a match by prefix, suffix or letter case confuses with it.

    The one with a space also sorts differently once a separator is appended to each name.
    """
    return [name, f"{name}1", f"{name}10", f"{name} 2", f"re{name}", name.swapcase()]


def batch_boundaries(size: int) -> list[int]:
    """Returns the item counts that exactly fill one or two batches, and their neighbors."""
    return [batches * size + extra for batches in (1, 2) for extra in (-1, 0, 1)]
