from practice import Problem, TestCase, TreeNode, cases, make_tree, random_tree, tree, tree_values

check = Problem(__file__, "isSymmetric").check


def mirrored(node):
    return node and TreeNode(node.val, mirrored(node.right), mirrored(node.left))


class Tests(TestCase):
    def test_symmetric_trees(self):
        check(tree([1]), expected=True)
        check(tree([1, 2, 2, None, 3, 3]), expected=True)

    def test_values_must_match(self):
        check(tree([1, 2, 2, 3, 4, 5, 3]), expected=False)
        check(tree([1, 2, 2, 3, 4, 4, 5]), expected=False)

    def test_shapes_must_match(self):
        check(tree([1, 2, 2, None, 3, None, 3]), expected=False)
        for value in (0, -1):
            check(tree([1, value]), expected=False)

    def test_matches_the_mirror_image_on_random_trees(self):
        for rng, size in cases(300, 7):
            a, b = (make_tree(random_tree(rng, rng.choices([0, 0, 1], k=size))) for _ in range(2))
            root = TreeNode(0, a, mirrored(rng.choice([a, b, b])))
            values = tree_values(root)
            check(tree(values), expected=values == tree_values(mirrored(root)))

    def test_deep_trees_are_fast_enough(self):
        values = [0, 1, 1] + [1, None, None, 1] * 198
        check(tree(values), expected=True)
        check(tree(values[:-1] + [2]), expected=False)
