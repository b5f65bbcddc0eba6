"""The nodes of a WHERE clause. Tell them apart with `isinstance`, or with `match`."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Union


@dataclass(frozen=True)
class In:
    """`column IN (values)`. There is at least one value, and a value may be listed twice."""

    column: str
    values: tuple[str, ...]


@dataclass(frozen=True)
class IsNull:
    column: str


@dataclass(frozen=True)
class Not:
    operand: Predicate


@dataclass(frozen=True)
class And:
    left: Predicate
    right: Predicate


@dataclass(frozen=True)
class Or:
    left: Predicate
    right: Predicate


Predicate = Union[In, IsNull, Not, And, Or]
