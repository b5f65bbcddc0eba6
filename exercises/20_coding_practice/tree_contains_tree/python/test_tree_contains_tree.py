from practice import Problem, TestCase, cases, make_tree, random_tree, tree, tree_nodes, tree_values

check = Problem(__file__, "isSubtree").check


class Tests(TestCase):
    def test_finds_a_subtree(self):
        for sub in ([2, 3], [4], [1, 2, 4, 3]):
            check(tree([1, 2, 4, 3]), tree(sub), expected=True)

    def test_shape_must_match(self):
        for sub in ([2], [2, None, 3], [1, 2, 4], [1, 3, 4]):
            check(tree([1, 2, 4, 3]), tree(sub), expected=False)

    def test_whole_values_must_match(self):
        for value in (12, -2, 21):
            check(tree([value]), tree([2]), expected=False)
        check(tree([1, 23]), tree([12, 3]), expected=False)

    def test_matches_brute_force_on_random_trees(self):
        for rng, size in cases(400, 14):
            big = random_tree(rng, rng.choices([0, 0, 1], k=size))
            small = random_tree(rng, rng.choices([0, 0, 1], k=rng.randint(1, 4)))
            subtrees = [tree_values(node) for node in tree_nodes(make_tree(big))]
            check(tree(big), tree(small), expected=small in subtrees)

    def test_deep_trees_are_fast_enough(self):
        big, small = [1] + [1, None] * 199, [1] + [1, None] * 98
        check(tree(big), tree(small + [1]), expected=True, seconds=1)
        check(tree(big), tree(small + [2]), expected=False, seconds=1)
