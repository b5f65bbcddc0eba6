import gc
from collections import OrderedDict, deque
from functools import partial
from itertools import islice

from practice import CONSTANT_PER_CALL, Rejected, TestCase, TopLevelDesign, cases, grows

VALUES, POP = ("values",), ("pop_oldest",)


class Tests(TestCase):
    def test_iterates_from_newest_to_oldest(self):
        check([VALUES, *push("a"), VALUES, *push("b", None, 0, "a"), VALUES, VALUES])

    def test_removes_a_node_anywhere(self):
        for values in ("a", "ab", "ba", "bac"):
            check([*push(*values), ("remove", "a"), VALUES, *push("d"), VALUES])

    def test_pop_oldest(self):
        check([POP, *push("a", None, 0), POP, VALUES, POP, POP, POP, *push("d"), VALUES, POP])

    def test_touch_makes_a_node_the_newest(self):
        for values in ("abc", "bac", "bca", "a"):
            check([*push(*values), ("touch", "a"), VALUES, POP, VALUES, ("remove", "a"), VALUES])

    def test_equal_values_have_separate_nodes(self):
        for method in ("touch", "remove"):
            check([*push("a", "b", "a"), (method, "a", 0), VALUES, ("remove", "a"), VALUES])

    def test_rejects_a_removed_node(self):
        for removal in (("remove", "a"), POP):
            for method in ("touch", "remove"):
                check([*push("a", "b"), removal, (method, "a"), VALUES])
                check([*push("a"), removal, (method, "a"), *push("b"), (method, "a"), VALUES])

    def test_matches_the_model_on_random_operations(self):
        for rng, size in cases(200, 20):
            values = ["a", "b", 0, None]
            steps = push(*values)
            for v in rng.choices(values, k=size):
                steps.append(rng.choice([("push", v), ("touch", v)] * 2 + [("remove", v), POP]))
            check([*steps, VALUES, POP, POP, POP, VALUES])

    def test_keeps_the_order_in_links(self):
        check([*push(*range(50)), ("check_storage",)])

    @grows(CONSTANT_PER_CALL, 125, 16_000, "nodes")
    def test_long_list_is_fast_enough(self, rng, size):
        third = size // 3
        values = rng.sample(range(size), 2 * third)
        steps = [("touch", v) for v in values[:third]] + [("remove", v) for v in values[third:]]
        check([*push(*range(size)), *steps, *[POP] * third, VALUES])

    @grows(CONSTANT_PER_CALL, 125, 16_000, "nodes")
    def test_removed_nodes_are_rejected_fast_enough(self, rng, size):
        removed = rng.sample(range(size), size // 6)
        steps = [(method, v) for v in removed for method in ("remove", "touch", "remove")]
        check([*push(*range(size)), *steps])


class Model(OrderedDict):
    def push(self, value):
        node = object()
        self[node] = value
        return node

    def __iter__(self):
        return reversed(self.values())

    def remove(self, node):
        if node not in self:
            raise ValueError
        return self.pop(node)

    def pop_oldest(self):
        if not self:
            raise IndexError
        return self.popitem(last=False)[1]

    def touch(self, node):
        self[node] = self.remove(node)


def reachable(root):
    """Returns the objects that `root` refers to, directly or indirectly, apart from code."""
    found, seen = [root], {id(root)}
    for item in found:
        for other in gc.get_referents(item):
            if id(other) not in seen and not callable(other):
                seen.add(id(other))
                found.append(other)
    return found


class Driver:
    """Lets a step name a node by its value, and reports the specified errors as results."""

    def __init__(self, list_class):
        self.list, self.nodes = list_class(), {}

    def push(self, value):
        self.nodes.setdefault(value, []).append(self.list.push(value))

    def values(self):
        return list(islice(self.list, 50_000))  # The limit ends a cycle.

    def remove(self, value, which=-1):
        try:
            return f"returns {self.list.remove(self.nodes[value][which])!r}"
        except ValueError:
            return "raises ValueError"

    def pop_oldest(self):
        try:
            return f"returns {self.list.pop_oldest()!r}"
        except IndexError:
            return "raises IndexError"

    def touch(self, value, which=-1):
        try:
            self.list.touch(self.nodes[value][which])
            return "succeeds"
        except ValueError:
            return "raises ValueError"

    def check_storage(self):
        for item in [] if isinstance(self.list, Model) else reachable(self.list):
            if isinstance(item, (list, deque, dict, set)) and len(item) >= len(self.nodes):
                raise Rejected(f"found the nodes or values in a built-in {type(item).__name__}")


class DrivenDesign(TopLevelDesign):
    def find(self, class_name, *steps):
        return partial(Driver, super().find(class_name))


check = partial(DrivenDesign(__file__, "RecencyList", partial(Driver, Model)).check, [])


def push(*values):
    return [("push", value) for value in values]
