from practice import (
    Argument,
    OverBudget,
    Problem,
    TestCase,
    TreeNode,
    cases,
    make_tree,
    tree,
    tree_nodes,
    tree_values,
)

check = Problem(__file__, "rangeSumBST").check


def random_bst(rng, values):
    if not values:
        return None
    i = rng.randrange(len(values))
    return TreeNode(values[i], random_bst(rng, values[:i]), random_bst(rng, values[i + 1 :]))


def counted_tree(values):
    root, read = make_tree(values), set()

    class CountedNode(TreeNode):
        @property
        def val(self):
            read.add(self)
            if len(read) > 100:
                raise OverBudget("read the values of more than 100 nodes")
            return vars(self)["val"]

    for node in tree_nodes(root):
        node.__class__ = CountedNode
    return root


class Tests(TestCase):
    def test_includes_both_bounds(self):
        check(tree([4, 2, 6, 1, 3, None, 7]), 3, 6, expected=13)

    def test_range_may_have_no_values(self):
        check(tree([4, 2, 6]), 5, 5, expected=0)

    def test_matches_brute_force_on_random_trees(self):
        for rng, size in cases(200, 14):
            values = sorted(rng.sample(range(1, 20), size))
            low, high = sorted(rng.choices(range(1, 21), k=2))
            root = tree(tree_values(random_bst(rng, values)))
            check(root, low, high, expected=sum(value for value in values if low <= value <= high))

    def test_largest_values(self):
        values = [(2 * i + 1) << (10 - level) for level in range(11) for i in range(2**level)]
        values = [value + 97_953 for value in values]
        check(tree(values), 1, 100_000, expected=sum(values))

    def test_skips_subtrees_that_are_out_of_range(self):
        values = [(2 * i + 1) << (10 - level) for level in range(11) for i in range(2**level)]
        for low in (1, 1_020, 2_038):
            check(Argument(values, counted_tree), low, low + 9, expected=10 * low + 45)

    def test_skips_subtrees_if_the_bounds_are_not_in_the_tree(self):
        values = [(2 * i + 1) << (11 - level) for level in range(11) for i in range(2**level)]
        for low, high in [(1, 1), (1_365, 1_385), (2_731, 2_731), (5_000, 9_000)]:
            expected = sum(value for value in values if low <= value <= high)
            check(Argument(values, counted_tree), low, high, expected=expected)
