from functools import partial

from practice import (
    OverBudget,
    Problem,
    Rejected,
    TestCase,
    TreeNode,
    cases,
    make_tree,
    random_tree,
    show,
    tree,
    tree_nodes,
    tree_values,
)

EXAMPLE = tree([40, 20, 60, 10, 30])
BALANCED = tree([key for bit in range(7, -1, -1) for key in range(1 << bit, 256, 2 << bit)])


class Tests(TestCase):
    def test_finds_a_key(self):
        for key in (40, 20, 60, 10, 30):
            check_search(EXAMPLE, key, expected=key)

    def test_compares_keys_by_value(self):
        # Unlike a second literal, int() creates an equal key that is a different object.
        check_search(tree([4000, 2000, 6000]), int("2000"), expected=2000)

    def test_missing_key_returns_none(self):
        check_search(EXAMPLE, 35, expected=None)
        check_search(tree([]), 0, expected=None)

    def test_successor_can_be_a_descendant(self):
        check_successor(EXAMPLE, 20, expected=30)
        check_successor(tree([1, None, 4, 3, None, 2]), 1, expected=2)

    def test_successor_can_be_an_ancestor(self):
        check_successor(EXAMPLE, 10, expected=20)
        check_successor(EXAMPLE, 30, expected=40)

    def test_largest_key_has_no_successor(self):
        check_successor(EXAMPLE, 60, expected=None)

    def test_answers_every_query_on_random_trees(self):
        for root, keys in random_search_trees():
            for key in range(keys[0] - 1, keys[-1] + 2):
                check_search(root, key, expected=key if key in keys else None)
            for key in keys:
                check_successor(root, key, expected=key + 2 if key + 2 in keys else None)

    def test_follows_a_single_path(self):
        for key in (1, 64, 127, 128, 171, 254):
            check_search(BALANCED, key, expected=key)
            check_successor(BALANCED, key, expected=key + 1)
        check_search(BALANCED, 256, expected=None)
        check_successor(BALANCED, 255, expected=None)

    def test_a_missing_key_follows_a_single_path(self):
        even_keys = tree([key for bit in range(8, 0, -1) for key in range(1 << bit, 512, 2 << bit)])
        for key in (1, 171, 255, 257, 341):
            check_search(even_keys, key, expected=None)


def key_of_result(method, root, key, takes_node=False):
    before, accessed = tree_values(root), set()
    nodes = {node.val: node for node in tree_nodes(root) if node}

    class CountedNode(TreeNode):
        def __getattribute__(self, name):
            if name in ("val", "left", "right"):
                accessed.add(self)
                if len(accessed) > 24:
                    raise OverBudget("accessed more than 24 nodes")
            return super().__getattribute__(name)

    for node in nodes.values():
        node.__class__ = CountedNode
    result = method(root, nodes[key] if takes_node else key)
    for node in nodes.values():
        node.__class__ = TreeNode
    if tree_values(root) != before:
        raise Rejected("modified the tree")
    if result is not None and result not in nodes.values():
        raise Rejected(f"expected one of the tree's own nodes or None, but found {show(result)}")
    return result and result.val


check_search = Problem(__file__, "searchBST", call=key_of_result).check
check_successor = Problem(
    __file__, "inorderSuccessor", call=partial(key_of_result, takes_node=True)
).check


def in_order(node):
    return [*in_order(node.left), node, *in_order(node.right)] if node else []


def random_search_trees():
    for rng, size in cases(60, 10):
        root, keys = make_tree(random_tree(rng, [0] * size)), range(-4, 2 * size - 4, 2)
        for node, key in zip(in_order(root), keys):
            node.val = key
        yield tree(tree_values(root)), keys
