from practice import (
    Argument,
    OverBudget,
    Problem,
    TestCase,
    TreeNode,
    Valid,
    cases,
    make_tree,
    tree_nodes,
    tree_values,
)


class CountedNode(TreeNode):
    reads = 0

    def __getattribute__(self, name):
        CountedNode.reads += 1
        return super().__getattribute__(name)


def counted_tree(levels):
    root = make_tree(levels)
    for node in filter(None, tree_nodes(root)):
        node.__class__ = CountedNode
    return root


def call(method, root, key):
    CountedNode.reads = 0
    result = method(root, key)
    if CountedNode.reads > 500:
        raise OverBudget("read more than 500 node attributes")
    return result


problem = Problem(__file__, "deleteNode", call=call, view=tree_values)


def in_order(node):
    return [*in_order(node.left), node.val, *in_order(node.right)] if node else []


def check(levels, key, build=make_tree):
    keys = sorted(set(levels) - {key, None})
    valid = Valid("a BST with all the other keys", lambda got: in_order(make_tree(got)) == keys)
    problem.check(Argument(levels, build), key, expected=valid)


def random_bst(rng, low, high):
    if low == high:
        return None
    key = rng.randrange(low, high)
    return TreeNode(key, random_bst(rng, low, key), random_bst(rng, key + 1, high))


class Tests(TestCase):
    def test_missing_key_changes_nothing(self):
        check([], 1)
        check([5, 3, 8], 4)

    def test_deletes_a_node_with_at_most_one_child(self):
        check([0], 0)
        check([5, 3, 8, 1], 3)
        check([5, None, 8], 5)

    def test_deletes_a_node_with_two_children(self):
        check([5, 3, 8], 5)
        check([5, 3, 8, None, None, 6, 9, None, 7], 5)

    def test_deletes_from_random_trees(self):
        for rng, size in cases(400, 14):
            check(tree_values(random_bst(rng, -4, size - 4)), rng.randint(-5, size - 4))

    def test_reads_few_nodes(self):
        levels = [(2 * i + 1) << (11 - depth) for depth in range(12) for i in range(2**depth)]
        for key in (1, 2_048, 4_095):
            check(levels, key, build=counted_tree)

    def test_reads_few_nodes_if_the_key_is_missing(self):
        levels = [(2 * i + 1) << (12 - depth) for depth in range(12) for i in range(2**depth)]
        for key in (1, 2_731, 4_097, 8_191):
            check(levels, key, build=counted_tree)
