from itertools import combinations

from practice import LINEAR, Problem, TestCase, cases, grows

check = Problem(__file__, "countComponents").check


def model(n, edges):
    labels = list(range(n))
    for a, b in edges:
        labels = [labels[a] if label == labels[b] else label for label in labels]
    return len(set(labels))


class Tests(TestCase):
    def test_isolated_nodes_are_components(self):
        check(1, [], expected=1)
        check(3, [], expected=3)

    def test_follows_paths(self):
        check(7, [[0, 5], [5, 1], [2, 6]], expected=4)

    def test_follows_edges_in_both_directions(self):
        check(3, [[0, 2], [1, 2]], expected=1)
        check(3, [[2, 0], [2, 1]], expected=1)

    def test_cycle_is_one_component(self):
        check(4, [[0, 1], [1, 2], [2, 0]], expected=2)

    def test_matches_the_model_on_random_graphs(self):
        for rng, n in cases(300, 10, min_size=3):
            pairs = rng.sample(list(combinations(range(n), 2)), rng.randint(0, n))
            edges = [rng.sample(pair, 2) for pair in pairs]
            check(n, edges, expected=model(n, edges))

    @grows(LINEAR, 125, 16_000, "nodes")
    def test_large_graphs_are_fast_enough(self, rng, n):
        check(n, [], expected=n)
        # One long path would be too slow on Python 3.9 for a DFS that recurses in a generator.
        starts = range(0, n, n // 4 + 1)
        check(n, [[node, node - 1] for node in range(n) if node not in starts], expected=4)
        check(n, [[0, node] for node in range(2, n)], expected=2)
        check(n, [[node, 0] for node in range(2, n)], expected=2)
        check(n, [[n - 1, node] for node in reversed(range(n - 1))], expected=1)

    @grows(LINEAR, 500, 64_000, "nodes")
    def test_many_cycles_are_fast_enough(self, rng, n):
        # Each diamond doubles the number of shortest paths from one end of the chain to the other.
        diamond = [(0, 1), (0, 2), (1, 3), (2, 3)]
        count = n // 10
        edges = [[top + a, top + b] for top in range(0, 3 * count, 3) for a, b in diamond]
        check(n, edges, expected=n - 3 * count)
