"""Decides which definitions belong to the harness, and which of them a correct answer may change.

The harness consists of the driver, `unittest`, the course's files and the library modules that
those import. Like `namespaces`, this module uses nothing that a submission could replace.
"""

from __future__ import annotations

import ast
import builtins
import sys
from collections.abc import Callable, Collection, Iterable
from functools import cached_property
from types import FunctionType, ModuleType
from typing import Any

from namespaces import (
    WRAPPERS,
    Check,
    attributes,
    has_variables,
    is_a,
    is_definition,
    parts,
    watch_function,
    watch_length,
    watch_names,
)

globals()["__builtins__"] = dict(vars(builtins))

MODULES = sys.modules
HEAP_TYPE = 1 << 9  # A class without this flag is written in C and can't be changed.
DRIVER = "__main__"
UNITTEST = ["unittest", *(f"unittest.{part}" for part in ("case", "loader", "result", "suite"))]
# Its `ListNode` and `TreeNode` are the learner's to extend, as they are on LeetCode.
PRELUDE = "prelude"
# Other modules write to these, for example to redirect the output.
SETTINGS = {"sys", "warnings"}
# An answer may replace these built-ins, for example to silence its own output.
CONSOLE = {"print", "input"}
# It may add these to a provided class, to sort or print its instances.
CONVENIENCES = {"__lt__", "__le__", "__gt__", "__ge__", "__repr__", "__str__"}
# Tests that use one of these can replace anything.
PATCHING = {"patch", "setattr", "globals"}


def imported_modules(nodes: Iterable[ast.AST]) -> list[str]:
    modules = []
    for node in nodes:
        if isinstance(node, ast.Import):
            modules += [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom) and node.module:
            modules.append(node.module)
    return modules


def mentioned_names(nodes: Iterable[ast.AST]) -> set[str]:
    kinds = {ast.Name: "id", ast.Attribute: "attr", ast.alias: "name"}
    return {getattr(node, kinds[type(node)]) for node in nodes if type(node) in kinds}


def assigned_names(nodes: Iterable[ast.AST]) -> set[str]:
    """Returns the attributes that this code may assign to in a module or a class."""
    names = set()
    for node in nodes:
        if isinstance(node, ast.Global):
            names.update(node.names)
        elif isinstance(node, ast.Attribute) and not isinstance(node.ctx, ast.Load):
            if getattr(node.value, "id", None) != "self":
                names.add(node.attr)
    return names


def watcher(
    sources: dict[str, list[ast.AST]], tests: str, kit: Collection[str], watched: dict[int, str]
) -> Callable[[], list[Check]]:
    """Returns a function that starts watching what has been imported since it was last called.

    `sources` has the syntax nodes of each of the course's modules. The function records the names
    of the objects in `watched`, by their IDs.
    """
    every_node = [node for nodes in sources.values() for node in nodes]
    exercise = [node for name in sources if name not in kit for node in sources[name]]
    mentioned = mentioned_names(every_node)
    assigned = assigned_names(exercise)
    tests_patch = bool(PATCHING & mentioned_names(exercise))

    # An answer has no reason to change anything in these modules.
    closed = {DRIVER, tests, *kit} - {PRELUDE}
    roots = dict.fromkeys(["builtins", DRIVER, *kit, *UNITTEST, *sources])
    roots.update(dict.fromkeys(imported_modules(every_node)))
    test_case = MODULES["unittest"].TestCase
    kept = []  # While an object is alive, no other one gets its ID.

    def watch_definitions(label: str, module: str, owner: object) -> Check:
        """Watches a module, or one of its classes."""
        is_framework = module in (DRIVER, *kit, *UNITTEST)
        is_test_class = is_a(owner, type) and test_case in getattr(owner, "__mro__")  # noqa: B009
        is_library_module = is_a(owner, ModuleType) and not is_framework and module not in sources

        free = set() if is_framework else set(assigned)
        if module in kit and is_a(owner, ModuleType):
            free = assigned_names(it for it in sources.get(module, []) if type(it) is ast.Global)
        is_constant = free.isdisjoint(attributes(owner)) and module not in SETTINGS
        if not is_framework:
            is_constant &= not (tests_patch or is_test_class or has_variables(owner))

        if module == "builtins":
            free |= CONSOLE
        elif module not in closed:
            free |= CONVENIENCES - attributes(owner).keys()

        def is_fixed(name: str, value: object) -> bool:
            if is_library_module and module != "builtins" and name not in mentioned:
                return False
            is_data_fixed = module in sources and not is_test_class and not tests_patch
            return is_definition(value) or is_data_fixed or module in closed - {tests}

        return watch_names(
            label,
            owner,
            is_fixed=is_fixed,
            free=free,
            is_closed=module in closed and is_constant,
            is_constant=is_constant,
        )

    def is_harness_class(cls: type) -> bool:
        module = str(cls.__module__)
        is_harness = module in roots or module.partition(".")[0] in roots
        return is_harness and module != PRELUDE and bool(cls.__flags__ & HEAP_TYPE)

    def watch_object(value: Any) -> list[Check]:
        """Watches something that a module has defined, and the objects that it consists of."""
        if id(value) in watched:
            return []

        checks = []
        if is_a(value, type):
            if not is_harness_class(value):
                return []
            label = f"{value.__module__}.{value.__name__}"
            checks.append(watch_definitions(label, value.__module__, value))
        elif is_a(value, FunctionType):
            module = value.__globals__.get("__name__")
            if module not in roots:
                return []
            label = f"{module}.{value.__name__}"
            if module in sources or module in closed:
                checks.append(watch_function(label, value))
        elif is_a(value, *WRAPPERS):
            label = "a method"
        elif type(value) is cached_property or type(value).__module__ in closed - {tests}:
            if not hasattr(value, "__dict__"):
                return []
            label = type(value).__name__
            check = watch_names(label, value, is_fixed=lambda _, it: callable(it), free=assigned)
            checks.append(check)
        else:
            return []

        watched[id(value)] = label
        kept.append(value)
        return checks + [check for part in parts(value) for check in watch_object(part)]

    def watch_module(name: str, module: ModuleType) -> list[Check]:
        watched[id(module)] = name
        checks = [watch_definitions(name, name, module)]
        checks.append(lambda: None if MODULES.get(name) is module else name)
        for key, value in list(vars(module).items()):
            checks += watch_object(value)
            is_table = type(value) in (list, dict, set) and key.isupper()
            if is_table and value and name in closed:
                checks.append(watch_length(f"{name}.{key}", value))
        return checks

    def watch_new_modules() -> list[Check]:
        checks = []
        for name in roots:
            module = MODULES.get(name)
            is_loading = getattr(getattr(module, "__spec__", None), "_initializing", False)
            if module is not None and id(module) not in watched and not is_loading:
                checks += watch_module(name, module)
        return checks

    return watch_new_modules
