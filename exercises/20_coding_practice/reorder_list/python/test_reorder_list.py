from practice import (
    LINEAR,
    Problem,
    Rejected,
    TestCase,
    cases,
    grows,
    linked,
    list_nodes,
    list_values,
)


def call(method, head):
    originals = {node: node.val for node in list_nodes(head)}
    method(head)
    return originals, head


def view(result):
    originals, head = result
    if any(originals.get(node) != node.val for node in list_nodes(head)):
        raise Rejected("changed a node's value or created a node, instead of relinking")
    return list_values(head)


check = Problem(__file__, "reorderList", call=call, view=view).check


def reordered(values):
    return [value for pair in zip(values, values[::-1]) for value in pair][: len(values)]


class Tests(TestCase):
    def test_short_lists_are_unchanged(self):
        check(linked([1]), expected=[1])
        check(linked([1, 2]), expected=[1, 2])

    def test_alternates_between_the_ends(self):
        check(linked([1, 2, 3, 4]), expected=[1, 4, 2, 3])
        check(linked([1, 2, 3, 4, 5]), expected=[1, 5, 2, 4, 3])

    def test_reorders_random_lists(self):
        for rng, size in cases(60, 20):
            values = rng.choices(range(1, 9), k=size)
            check(linked(values), expected=reordered(values))

    @grows(LINEAR, 1_000, 160_000, "nodes")
    def test_long_list_is_fast_enough(self, rng, size):
        values = [i % 1_000 + 1 for i in range(size)]
        check(linked(values), expected=reordered(values))
