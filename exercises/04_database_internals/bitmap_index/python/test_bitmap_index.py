from bitmap_predicates import And, In, IsNull, Not, Or

from practice import Argument, TestCase, TopLevel, cases, expect, fresh


class Bitmap(int):
    def __repr__(self):
        return bin(self)


def in_binary(result):
    if isinstance(result, dict):
        return {key: in_binary(result[key]) for key in sorted(result, key=repr)}
    return Bitmap(result) if isinstance(result, int) else result


build = TopLevel(__file__, "build", view=in_binary)
evaluate = TopLevel(__file__, "evaluate", view=in_binary)

FALSE, UNKNOWN, TRUE = -1, 0, 1
RED, SOLD = In("color", ("red",)), In("sold", ("yes",))
COLORS = ["red", None, "blue", "blue"]
NINE_CASES = {"color": ["red", "blue", None] * 3, "sold": ["yes"] * 3 + ["no"] * 3 + [None] * 3}
VALUES = ["red", "Red", "red1", "", "None"]


def bitmap(flags):
    return Bitmap(sum(2**row for row, flag in enumerate(flags) if flag))


def index_of(column):
    return in_binary({value: bitmap(it == value for it in column) for value in set(column)})


def truth(node, row):
    if isinstance(node, IsNull):
        return TRUE if row[node.column] is None else FALSE
    if isinstance(node, In):
        return (
            UNKNOWN
            if row[node.column] is None
            else TRUE
            if row[node.column] in node.values
            else FALSE
        )
    if isinstance(node, Not):
        return -truth(node.operand, row)
    return (min if isinstance(node, And) else max)(truth(node.left, row), truth(node.right, row))


def check(predicate, **table):
    rows = [dict(zip(table, values)) for values in zip(*table.values())]
    indexes = {name: index_of(column) for name, column in table.items()}
    passed, expected = fresh(indexes), bitmap(truth(predicate, row) == TRUE for row in rows)
    evaluate.check(predicate, passed, len(rows), expected=expected)
    expect(f"the indexes after evaluating {predicate}", passed, indexes)


def random_predicate(rng, depth):
    if depth == 0:
        column, values = rng.choice("ab"), tuple(rng.choices(VALUES, k=rng.randint(1, 3)))
        return IsNull(column) if rng.random() < 0.25 else In(column, values)
    deep, other = random_predicate(rng, depth - 1), random_predicate(rng, rng.randrange(depth))
    return Not(deep) if rng.random() < 0.4 else rng.choice([And, Or])(*rng.sample([deep, other], 2))


class Tests(TestCase):
    def test_build_has_one_bitmap_per_value(self):
        for column in COLORS, [], ["red"], [None, None], [*VALUES, None] * 50:
            build.check(column, expected=index_of(column))

    def test_in_selects_the_listed_values(self):
        for values in ("red",), ("red", "blue"), ("green", "blue"), ("red", "blue", "red"):
            check(In("color", values), color=COLORS)

    def test_is_null_is_never_unknown(self):
        for column in COLORS, ["red"], [None], []:
            check(IsNull("color"), color=column)
            check(Not(IsNull("color")), color=column)

    def test_not_unknown_is_unknown(self):
        for predicate in RED, Not(RED), In("color", ("green",)):
            check(Not(predicate), color=COLORS)

    def test_the_truth_table_of_and(self):
        check(And(RED, SOLD), **NINE_CASES)
        check(Not(And(RED, SOLD)), **NINE_CASES)

    def test_the_truth_table_of_or(self):
        check(Or(RED, IsNull("color")), color=COLORS)
        check(Or(RED, SOLD), **NINE_CASES)
        check(Not(Or(RED, SOLD)), **NINE_CASES)

    def test_random_predicates_match_a_row_by_row_evaluator(self):
        for rng, size in cases(300, 70):
            table = {name: rng.choices([*VALUES, None, None], k=size) for name in "ab"}
            check(random_predicate(rng, 1 + size // 15), **table)

    def test_each_subexpression_is_evaluated_once(self):
        predicate = RED
        for _ in range(30):
            predicate = And(Not(Or(SOLD, Or(And(RED, predicate), SOLD))), RED)
        check(predicate, **NINE_CASES)

    def test_four_million_rows(self):
        def repeated(byte):
            return int.from_bytes(bytes([byte]) * 500_000, "little")

        index = {"red": repeated(0x11), None: repeated(0x22), "blue": repeated(0xCC)}
        indexes = Argument("red, NULL, blue, blue, red, ...", lambda _: {"color": index})
        predicate = RED
        for _ in range(5):
            predicate = And(Not(IsNull("color")), Or(RED, predicate))
        evaluate.check(Not(predicate), indexes, 4_000_000, expected=repeated(0xEE))
