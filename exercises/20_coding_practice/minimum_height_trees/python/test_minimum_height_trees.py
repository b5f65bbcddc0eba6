from practice import Problem, TestCase, any_order, cases

check = Problem(__file__, "findMinHeightTrees").check


def height(edges, node, parent=None):
    children = [a + b - node for a, b in edges if node in (a, b) and parent not in (a, b)]
    return max((1 + height(edges, child, node) for child in children), default=0)


class Tests(TestCase):
    def test_handles_one_or_two_nodes(self):
        check(1, [], expected=[0])
        check(2, [[0, 1]], expected=any_order([0, 1]))

    def test_finds_one_or_two_roots(self):
        check(4, [[2, 0], [1, 2], [2, 3]], expected=[2])
        check(5, [[0, 3], [3, 1], [1, 4], [2, 3]], expected=any_order([1, 3]))

    def test_matches_brute_force_on_random_trees(self):
        for rng, n in cases(120, 12):
            nodes = rng.sample(range(n), n)
            edges = [rng.sample([nodes[i], rng.choice(nodes[:i])], 2) for i in range(1, n)]
            rng.shuffle(edges)
            heights = [height(edges, root) for root in range(n)]
            check(n, edges, expected=any_order([i for i in range(n) if heights[i] == min(heights)]))

    def test_long_path_is_fast_enough(self):
        check(19_999, [[i, i + 1] for i in range(19_998)], expected=[9_999], seconds=1)
        check(
            20_000,
            [[i, i + 1] for i in range(19_999)],
            expected=any_order([9_999, 10_000]),
            seconds=1,
        )

    def test_node_with_many_neighbors_is_fast_enough(self):
        check(20_000, [[0, leaf] for leaf in range(19_999, 0, -1)], expected=[0], seconds=1)
