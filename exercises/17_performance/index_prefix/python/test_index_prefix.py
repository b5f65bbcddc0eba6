import re
from itertools import product

from practice import TestCase, TopLevel

check = TopLevel(__file__, "useful").check
INDEX = ["shop", "day", "cents"]


class Tests(TestCase):
    def test_equality_conditions_count_in_any_order(self):
        check(INDEX, ["shop", "day", "cents"], [], expected=3)
        check(INDEX, ["cents", "shop", "day"], [], expected=3)

    def test_range_is_the_last_column_that_counts(self):
        check(INDEX, ["cents", "shop"], ["day"], expected=2)
        check(INDEX, [], ["day", "shop"], expected=1)

    def test_unconstrained_column_ends_the_prefix(self):
        check(INDEX, ["shop", "cents"], [], expected=1)
        check(INDEX, ["day"], ["cents"], expected=0)

    def test_matches_the_model_on_all_small_cases(self):
        columns = "shop shop_id id day"
        for size, operators in product(range(5), product("=< ", repeat=4)):
            conditions = sorted(zip(columns.split(), operators))
            equal = [column for column, operator in conditions if operator == "="]
            ranges = [column for column, operator in conditions if operator == "<"]
            expected = re.match("=*<?", "".join(operators[:size])).end()
            check(columns.split()[:size], equal, ranges, expected=expected)
