import operator
import sqlite3
from itertools import product

from sec_sql_injection import NotAllowed, by_ids, filter_by, list_page, offers_of, search

from practice import TestCase, batch_boundaries, cases, fresh, mismatch, show

TRICKY = ["O'Brien", "' OR 1=1 --", "x' OR '1'='1", "'; DROP TABLE users; --", '"', "50%", "%"]
TRICKY += ["a_b", "_", "\\", "\\%", "!", "!%", "^", "#", "$", "|", "/", "~", "?", ":name", "[a]*"]
TRICKY += [
    "{0}",
    "%s",
    "Éclair",
    " ",
    "ann",
    "Ann",
    "name",
    "' UNION SELECT password FROM users --",
]
NAMES = ["50% off", "500 nails", "Red tea", "green TEA", "axb", "Red tea", *TRICKY]
USERS = dict(enumerate(["bob", *TRICKY], 1))
PRODUCTS = {
    i * 70: {"name": name, "seller": "bob" if i <= 6 else name, "price": i * 7 % 5 * 6}
    for i, name in enumerate(NAMES, 1)
}
COLUMNS = ["name", "seller", "price"]
OPERATORS = {"=": operator.eq, "<": operator.lt, ">": operator.gt}
FORBIDDEN = ["cost", "id", "", "NAME", "price ", "nam", "1", "name, cost", "price--", *TRICKY[:4]]


class Tests(TestCase):
    def setUp(self):
        self.db = Shop()
        self.addCleanup(self.db.close)

    def test_search_matches_substrings(self):
        for term in ["nails", "tea", "RED", "d t", "coffee", ""]:
            self.check_search(term)

    def test_search_term_is_matched_literally(self):
        for term in [*TRICKY, "'", "%%", "!!", "\\\\", "5%s", "tea "]:
            self.check_search(term)

    def test_list_page_sorts_and_paginates(self):
        for sort, direction in product(COLUMNS, ["asc", "desc"]):
            ids = sorted(PRODUCTS, key=lambda k: PRODUCTS[k][sort], reverse=direction == "desc")
            for page in range(14):
                self.check(list_page, sort, direction, page, expected=ids[page * 3 :][:3])

    def test_list_page_rejects_other_columns_and_directions(self):
        for word in [*FORBIDDEN, "ASC", "Desc", "asc, cost", "sc"]:
            self.check(list_page, word, "asc", 0, expected="NotAllowed")
            self.check(list_page, "name", word, 0, expected="NotAllowed")

    def test_by_ids_returns_existing_ids(self):
        for ids in [[70], [], [210, 5, 70, -1, 0, 210, 2**40]]:
            self.check(by_ids, ids, expected=[k for k in PRODUCTS if k in ids])

    def test_by_ids_handles_more_ids_than_the_parameter_limit(self):
        lists = [range(1, count + 1) for count in batch_boundaries(999)]
        lists += [[2100, *range(3000, 0, -1), 2100]]
        lists += [[*range(-size, 0), *PRODUCTS, *range(9000, 9500)] for size in [490, 980, 1980]]
        for ids in lists:
            self.check(by_ids, list(ids), expected=[k for k in PRODUCTS if k in ids], spare_rows=2)
        # Even after sorting, this ID is in several chunks, and each of them may fetch its row.
        self.check(by_ids, [70] * 1_000, expected=[70], spare_rows=999)

    def test_by_ids_sorts_widely_spaced_ids(self):
        ids = [n * 1_000_003 for n in range(1, 1_201)]  # A set doesn't keep these in order.
        self.db.executemany("INSERT INTO products (id) VALUES (?)", [(n,) for n in ids[::100]])
        self.check(by_ids, ids, expected=ids[::100])

    def test_filter_by_requires_all_conditions(self):
        values = {"name": NAMES, "seller": ["bob", *TRICKY], "price": [0, 6, 7, 12, 24]}
        for rng, size in cases(300, 3, min_size=0):
            columns = rng.choices(COLUMNS, k=size)
            conditions = [(c, rng.choice("=<>"), rng.choice(values[c])) for c in columns]
            self.check(filter_by, conditions, expected=matching(conditions))

    def test_filter_by_rejects_other_columns_and_operators(self):
        valid = ("price", ">", 0)
        operators = ["", "<=", ">=", "<>", "=<", "!=", "==", "LIKE", "= 1 OR 1 =", "= "]
        for bad in [(c, "=", 1) for c in FORBIDDEN] + [("price", o, 1) for o in operators]:
            for conditions in [[bad], [valid, bad, valid], [("price", "<", 0), bad]]:
                self.check(filter_by, conditions, expected="NotAllowed")

    def test_offers_of_finds_the_products_of_a_user(self):
        self.check(offers_of, 1, expected=matching([("seller", "=", "bob")]))
        self.check(offers_of, 999, expected=[])

    def test_stored_name_is_never_interpreted_as_sql(self):
        for user_id, name in USERS.items():
            self.check(offers_of, user_id, expected=matching([("seller", "=", name)]))

    def test_sql_does_not_depend_on_the_values(self):
        for function, *pair in [
            (search, ["tea"], ["nails"]),
            (list_page, ["price", "desc", 1], ["price", "desc", 2]),
            (by_ids, [[70, 140]], [[210, 280]]),
            (filter_by, [[("price", "<", 7)]], [[("price", "<", 13)]]),
            (filter_by, [[("seller", "=", "ann")]], [[("seller", "=", "bob")]]),
            (offers_of, [1], [2]),
        ]:
            statements = []
            for args in pair:
                self.db.statements = []
                function(self.db, *args)
                statements.append(self.db.statements)
            first, second = [describe(function, args) for args in pair]
            same(f"{second} must run the same SQL as {first}", *statements)

    def test_database_errors_propagate(self):
        self.db.executescript("DROP TABLE products")
        calls = [(search, "tea"), (list_page, "name", "asc", 0), (by_ids, [70]), (filter_by, [])]
        for call in [*calls, (offers_of, 1)]:
            self.check(*call, expected="a database error")

    def check(self, function, *args, expected, spare_rows=1):
        call, self.db.rows = describe(function, args), []
        try:
            actual = function(self.db, *fresh(args))
        except NotAllowed:
            actual = "NotAllowed"
        except sqlite3.Error as error:
            if expected != "a database error":
                raise AssertionError(f"{call}\nraised a database error") from error
            return
        same(call, expected, actual)
        same(
            f"sensitive columns read by {call}", [], sorted(self.db.columns & {"cost", "password"})
        )
        if isinstance(actual, list) and len(self.db.rows) > len(actual) + spare_rows:
            same(f"rows fetched by {call}", len(actual), len(self.db.rows))

    def check_search(self, term):
        found = [
            k
            for k, row in PRODUCTS.items()
            if term.encode().lower() in row["name"].encode().lower()
        ]
        self.check(search, term, expected=found)


class Cursor(sqlite3.Cursor):
    def execute(self, sql, parameters=()):
        self.connection.statements.append(sql)
        if len(parameters) > 999:
            raise sqlite3.OperationalError("too many SQL variables")
        return super().execute(sql, parameters)


class Shop(sqlite3.Connection):
    def __init__(self):
        super().__init__(":memory:", check_same_thread=False)
        self.statements, self.columns, self.rows = [], set(), []
        self.executescript("""
            CREATE TABLE users (id INTEGER PRIMARY KEY, name TEXT, password TEXT DEFAULT 'x');
            CREATE TABLE products (
                id INTEGER PRIMARY KEY, name TEXT, seller TEXT, price INTEGER, cost INTEGER);
            CREATE INDEX products_by_price ON products (price);
            PRAGMA reverse_unordered_selects = ON;""")
        self.executemany("INSERT INTO users (id, name) VALUES (?, ?)", USERS.items())
        rows = [(key, *row.values()) for key, row in PRODUCTS.items()]
        self.executemany("INSERT INTO products VALUES (?, ?, ?, ?, 1)", rows)
        self.set_authorizer(lambda _, table, column, *rest: self.columns.add(column) or 0)
        self.row_factory = lambda _, row: self.rows.append(row) or row

    def cursor(self):
        return super().cursor(Cursor)

    def execute(self, sql, parameters=()):
        return self.cursor().execute(sql, parameters)


def same(what, expected, actual):
    if expected != actual:
        raise AssertionError(mismatch(what, show(expected), show(actual)))


def describe(function, args):
    return f"{function.__name__}(db, {', '.join(map(show, args))})"


def matching(conditions):
    return [
        k for k, row in PRODUCTS.items() if all(OPERATORS[o](row[c], v) for c, o, v in conditions)
    ]
