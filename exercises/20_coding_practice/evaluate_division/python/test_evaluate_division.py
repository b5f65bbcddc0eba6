from itertools import combinations

from practice import Problem, TestCase, cases, close_to

problem = Problem(__file__, "calcEquation")


def check(*args, expected, **options):
    problem.check(*args, expected=[close_to(value) for value in expected], **options)


class Tests(TestCase):
    def test_multiplies_and_inverts_rates(self):
        queries = [["a", "c"], ["c", "b"], ["a", "a"]]
        check([["a", "b"], ["b", "c"]], [4.0, 2.0], queries, expected=[8, 0.5, 1])

    def test_unknown_units_have_no_rate(self):
        queries = [["a", "x"], ["x", "a"], ["x", "x"], ["ab", "bb"]]
        check([["a", "b"]], [2.0], queries, expected=[-1] * 4)

    def test_unconnected_units_have_no_rate(self):
        check([["a", "b"], ["ac", "bc"]], [2.0, 3.0], [["a", "bc"]], expected=[-1])

    def test_matches_the_hidden_sizes_of_random_units(self):
        for rng, n in cases(100, 8):
            size = {unit: rng.randint(1, 20) for unit in "abcdefgh"}
            equations = rng.sample(list(combinations(rng.sample(list(size), 8), 2)), n)
            group = {unit: {unit} for pair in equations for unit in pair}
            for a, b in equations:
                group.update(dict.fromkeys(group[a] | group[b], group[a] | group[b]))
            queries = [rng.choices(list(size), k=2) for _ in range(6)]
            rates = [size[a] / size[b] if b in group.get(a, ()) else -1 for a, b in queries]
            check(equations, [size[a] / size[b] for a, b in equations], queries, expected=rates)

    def test_long_chain_of_equations(self):
        equations = [[f"u{i}", f"u{i + 1}"] for i in range(100)]
        queries = [["u0", "u100"], ["u100", "u0"], ["u50", "u0"], ["u0", "u50"]]
        values = [0.5] * 50 + [2.0] * 50
        check(equations, values, queries, expected=[1, 1, 2**50, 2**-50], seconds=1)

    def test_redundant_equations_are_fast_enough(self):
        equations = [*combinations("abcdefghijklmn", 2), ("x", "y")]
        check(equations, [1.0] * 92, [["a", "x"], ["a", "n"]], expected=[-1, 1], seconds=1)
