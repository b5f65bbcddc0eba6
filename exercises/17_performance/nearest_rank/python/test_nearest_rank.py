from practice import TestCase, TopLevel, cases

percentile = TopLevel(__file__, "percentile").check
values_after = TopLevel(__file__, "percentile", in_place=True).check


def check(values, percent, expected):
    percentile(values, percent, expected=expected)
    values_after(values, percent, expected=values)


def model(values, percent):
    return min(v for v in values if 100 * sum(x <= v for x in values) >= percent * len(values))


class Tests(TestCase):
    def test_handles_a_single_value_and_an_empty_list(self):
        for percent in [50, 0, 100]:
            check([0], percent, expected=0)
            check([], percent, expected=None)

    def test_rounds_the_rank_up(self):
        for percent, expected in [(50, 1), (51, 10), (95, 50)]:
            check([1, 1, 1, 1, 1, 50, 40, 30, 20, 10], percent, expected=expected)

    def test_zero_percent_is_the_minimum(self):
        check([20, 10, 30], 0, expected=10)

    def test_does_not_round_an_exact_rank(self):
        for percent in range(1, 101):
            check(list(range(1, 101)), percent, expected=percent)

    def test_does_not_modify_the_list(self):
        for percent in [50, 0, 100]:
            values_after([20, 10, 30], percent, expected=[20, 10, 30])

    def test_matches_the_model_on_random_lists(self):
        for rng, size in cases(300, 30):
            values, percent = [rng.randrange(20) * 90 for _ in range(size)], rng.randint(0, 100)
            check(values, percent, expected=model(values, percent))
