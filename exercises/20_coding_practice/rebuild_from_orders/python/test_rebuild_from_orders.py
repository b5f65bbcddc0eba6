from itertools import count

from practice import (
    Argument,
    OverBudget,
    Problem,
    TestCase,
    cases,
    make_tree,
    random_tree,
    tree_values,
)

check = Problem(__file__, "buildTree", view=tree_values).check


def pre_order(node):
    return [node.val, *pre_order(node.left), *pre_order(node.right)] if node else []


def in_order(node):
    return [*in_order(node.left), node.val, *in_order(node.right)] if node else []


def counted_values(values, uses):
    def counted(method):
        def call(*args):
            if next(uses) > 90_000:
                raise OverBudget("hashed or compared values more than 90,000 times")
            return method(*args)

        return call

    class Value(int):
        __eq__, __ne__, __hash__ = map(counted, (int.__eq__, int.__ne__, int.__hash__))

    return Argument([Value(value) for value in values], list)


class Tests(TestCase):
    def test_tells_left_from_right(self):
        check([0], [0], expected=[0])
        check([1, 2], [2, 1], expected=[1, 2])
        check([1, 2], [1, 2], expected=[1, None, 2])

    def test_rebuilds_both_subtrees(self):
        check([1, 2, 4, 3], [2, 4, 1, 3], expected=[1, 2, 3, None, 4])

    def test_rebuilds_random_trees(self):
        for rng, size in cases(150, 16):
            levels = random_tree(rng, rng.sample(range(-9, 10), size))
            root = make_tree(levels)
            check(pre_order(root), in_order(root), expected=levels)

    def test_deep_tree_takes_few_comparisons(self):
        values, uses = list(range(3_000)), count(1)
        levels = [0] + [item for value in values[1:] for item in (value, None)][:-1]
        check(
            counted_values(values, uses),
            counted_values(values[::-1], uses),
            expected=levels,
            seconds=1,
        )
        uses = count(1)
        levels = [0] + [item for value in values[1:] for item in (None, value)]
        check(
            counted_values(values, uses), counted_values(values, uses), expected=levels, seconds=1
        )
