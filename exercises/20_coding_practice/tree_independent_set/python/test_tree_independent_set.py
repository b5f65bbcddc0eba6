from itertools import product

from practice import Problem, TestCase, cases, make_tree, random_tree, tree

check = Problem(__file__, "rob").check


def totals(node, allowed=True):
    if node is None:
        return {0}
    return {
        node.val * chosen + left + right
        for chosen in {False, allowed}
        for left, right in product(totals(node.left, not chosen), totals(node.right, not chosen))
    }


class Tests(TestCase):
    def test_never_takes_a_node_and_its_parent(self):
        check(tree([7]), expected=7)
        check(tree([3, 2, 2]), expected=4)

    def test_may_take_nodes_on_adjacent_levels(self):
        check(tree([1, 5, 1, None, None, None, 4]), expected=9)

    def test_may_skip_two_levels(self):
        check(tree([4, 1, None, 1, None, 4]), expected=8)

    def test_matches_brute_force_on_random_trees(self):
        for rng, size in cases(150, 11):
            values = random_tree(rng, rng.choices(range(8), k=size))
            check(tree(values), expected=max(totals(make_tree(values))))

    def test_large_tree_is_fast_enough(self):
        # Below six full levels of zeros, 64 paths continue for 144 levels.
        for value in (1, 0):
            levels = [0] * 63 + [value] * 64 + [value, None] * 64 * 143
            check(tree(levels), expected=value * 64 * 72, seconds=1)
