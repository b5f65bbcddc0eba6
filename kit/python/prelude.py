"""What LeetCode predefines: the usual modules, their contents, `ListNode` and `TreeNode`."""

# The order matters, because a later import replaces an earlier one with the same name.
# ruff: noqa: E402, F401, F403, F405, I001
# mypy: disable-error-code="assignment, misc, no-redef"

from datetime import *
from json import *
from statistics import *
from typing import *
from string import *

# A type checker would reject a constant of your own that is named like a flag, such as `M`.
if not TYPE_CHECKING:
    from re import *
from re import findall, finditer, fullmatch
from collections import *
from heapq import *
from bisect import *
from copy import *
from math import *
from random import *
from itertools import *
from functools import *
from operator import *
from io import StringIO
from sys import maxsize, setrecursionlimit, stderr, stdin, stdout
from builtins import abs, compile, pow

import bisect
import collections
import copy
import datetime
import functools
import heapq
import io
import itertools
import json
import math
import operator
import random
import re
import statistics
import string
import sys
import typing

# Unlike those in `math`, these aren't final, so you can assign to them.
e: float = math.e
inf: float = math.inf
pi: float = math.pi


class ListNode:
    def __init__(self, val: int = 0, next: Optional["ListNode"] = None) -> None:
        self.val, self.next = val, next

    def __repr__(self) -> str:
        return _show_nodes(self, "ListNode", "next")


class TreeNode:
    def __init__(
        self, val: int = 0, left: Optional["TreeNode"] = None, right: Optional["TreeNode"] = None
    ) -> None:
        self.val, self.left, self.right = val, left, right

    def __repr__(self) -> str:
        return _show_nodes(self, "TreeNode", "left", "right")


def _show_nodes(start: object, kind: str, *links: str) -> str:
    """Shows the first values in level order. The limit also ends a cycle."""
    nodes, limit = [start], 50
    for node in islice(nodes, limit):
        nodes += [getattr(node, link) for link in links if hasattr(node, link)]
    while nodes[-1] is None:
        nodes.pop()
    values = [repr(getattr(node, "val", node)) for node in nodes[:limit]]
    return f"{kind}([{', '.join(values)}{', ...' if len(nodes) > limit else ''}])"
