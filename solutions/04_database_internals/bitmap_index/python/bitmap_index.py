from __future__ import annotations

from typing import Optional

from bitmap_predicates import And, In, IsNull, Not, Predicate

Index = dict[Optional[str], int]


def build(column: list[str | None]) -> Index:
    index: Index = {}
    for row, value in enumerate(column):
        index[value] = index.get(value, 0) | (1 << row)
    return index


def evaluate(predicate: Predicate, indexes: dict[str, Index], row_count: int) -> int:
    """`indexes` maps the name of each column to its result from `build`."""
    all_rows = (1 << row_count) - 1

    def true_and_false(node: Predicate) -> tuple[int, int]:
        """The rows that are in neither bitmap are unknown."""
        if isinstance(node, (In, IsNull)):
            index = indexes[node.column]
            nulls = index.get(None, 0)
            if isinstance(node, IsNull):
                return nulls, all_rows & ~nulls
            listed = 0
            for value in node.values:
                listed |= index.get(value, 0)
            return listed, all_rows & ~(listed | nulls)
        if isinstance(node, Not):
            true, false = true_and_false(node.operand)
            return false, true
        left_true, left_false = true_and_false(node.left)
        right_true, right_false = true_and_false(node.right)
        if isinstance(node, And):
            return left_true & right_true, left_false | right_false
        return left_true | right_true, left_false & right_false

    return true_and_false(predicate)[0]
