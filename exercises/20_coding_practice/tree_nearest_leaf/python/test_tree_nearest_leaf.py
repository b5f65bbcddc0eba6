from practice import Problem, TestCase, cases, make_tree, random_tree, tree

check = Problem(__file__, "minDepth").check


def leaf_depths(node):
    if node is None:
        return []
    return [depth + 1 for depth in leaf_depths(node.left) + leaf_depths(node.right)] or [1]


class Tests(TestCase):
    def test_counts_nodes(self):
        check(tree([]), expected=0)
        check(tree([1]), expected=1)
        check(tree([1, 2, 3, 4, 5]), expected=2)

    def test_node_with_one_child_is_not_a_leaf(self):
        check(tree([1, 2]), expected=2)
        check(tree([1, None, 2, None, 3]), expected=3)

    def test_matches_brute_force_on_random_trees(self):
        for rng, size in cases(200, 25):
            values = random_tree(rng, rng.choices(range(-2, 3), k=size))
            check(tree(values), expected=min(leaf_depths(make_tree(values))))

    def test_large_trees_are_fast_enough(self):
        check(tree([0] + [0, 0, None, None] * 50), expected=2)
        check(tree([0] * 4_095), expected=12)
        check(tree([0] + [1, None] * 399), expected=400)

    def test_deepest_tree(self):
        check(tree([0] + [None, 1] * 4_999), expected=5_000, seconds=1)
