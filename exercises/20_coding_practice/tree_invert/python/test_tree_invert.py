from practice import Problem, TestCase, TreeNode, cases, make_tree, random_tree, tree, tree_values

check = Problem(__file__, "invertTree", view=tree_values).check


def mirrored(node):
    return node and TreeNode(node.val, mirrored(node.right), mirrored(node.left))


class Tests(TestCase):
    def test_empty_tree_and_single_node(self):
        check(tree([]), expected=[])
        check(tree([0]), expected=[0])

    def test_swaps_at_every_level(self):
        check(tree([4, 2, 6, 1, 3, None, 7]), expected=[4, 6, 2, 7, None, 3, 1])

    def test_only_child_changes_sides(self):
        check(tree([1, 2]), expected=[1, None, 2])
        check(tree([0] + [None, 1] * 99), expected=[0] + [1, None] * 98 + [1])

    def test_matches_a_mirrored_copy_on_random_trees(self):
        for rng, size in cases(100, 20):
            values = random_tree(rng, rng.choices(range(-5, 6), k=size))
            check(tree(values), expected=tree_values(mirrored(make_tree(values))))
