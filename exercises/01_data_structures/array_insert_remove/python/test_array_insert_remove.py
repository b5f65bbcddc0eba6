from itertools import product

from slot_array import SlotArray

from practice import Argument, Rejected, TestCase, TopLevel

problem = TopLevel(__file__, "insert")


class Tests(TestCase):
    def test_insert_shifts_values_right(self):
        check_inserts(full=False)

    def test_insert_grows_a_full_array(self):
        check_inserts(full=True)

    def test_remove_shifts_values_left(self):
        check_removals("remove")

    def test_swap_remove_moves_the_last_value(self):
        check_removals("swap_remove")

    def test_rejects_an_index_out_of_range(self):
        for values, spare in arrays():
            for i in (-1, len(values) + 1, 100):
                check("insert", values, spare, i, 99, returns=IndexError, leaves=values)
            for name, i in product(["remove", "swap_remove"], [-1, len(values), 100]):
                check(name, values, spare, i, returns=IndexError, leaves=values)

    def test_moves_only_what_has_to_move(self):
        check_inserts(full=False, count_writes=True)
        check_inserts(full=True, count_writes=True)
        check_removals("remove", count_writes=True)
        check_removals("swap_remove", count_writes=True)


def check(name, values, spare, *args, returns=None, leaves, writes=None):
    """Calls a function on an array of `values` that has `spare` unused slots."""
    capacity = len(values) + spare

    def call(function, array, *args):
        try:
            result = function(array, *args)
        except IndexError:
            if returns is not IndexError:
                raise
            result = IndexError
        if writes is not None and array.writes > writes:
            raise Rejected(f"wrote {array.writes} values, but the limit is {writes}")
        return describe(result, array)

    def describe(result, array):
        outcome = "raises IndexError" if result is IndexError else f"returns {result!r}"
        return f"{outcome} and leaves {array!r}"

    expected = SlotArray(leaves, capacity if len(leaves) <= capacity else max(1, 2 * capacity))
    array = Argument(SlotArray(values, capacity), lambda _: SlotArray(values, capacity))
    problem.method, problem.call = name, call
    problem.check(array, *args, expected=describe(returns, expected))


def arrays():
    for size, spare in product(range(7), [2, 1, 0]):
        yield [10, 0, 30, 10, 50, 60][:size], spare


def check_inserts(full, count_writes=False):
    for values, spare in arrays():
        if full != (spare == 0):
            continue
        for i in range(len(values) + 1):
            leaves = [*values[:i], 99, *values[i:]]
            writes = len(values) - i + 1 if count_writes else None
            check("insert", values, spare, i, 99, leaves=leaves, writes=writes)


def check_removals(name, count_writes=False):
    for values, spare in arrays():
        for i, value in enumerate(values):
            if name == "remove":
                leaves, writes = values[:i] + values[i + 1 :], len(values) - i - 1
            else:
                leaves, writes = [*values[:i], values[-1], *values[i + 1 :]][:-1], 2
            writes = writes if count_writes else None
            check(name, values, spare, i, returns=value, leaves=leaves, writes=writes)
