"""Notices when a definition that the tests rely on is replaced, even if it is put back later.

A submission can find any class through `object.__subclasses__()`, so this module defines none that
it needs afterward. It also has its own built-ins, and calls no library code that could be replaced.
"""

from __future__ import annotations

import builtins
import ctypes
import dis
import gc
import sys
from collections.abc import Callable, Collection
from functools import cached_property, partial
from operator import is_
from types import FunctionType, MethodType, ModuleType
from typing import Any

globals()["__builtins__"] = dict(vars(builtins))

# Returns the name of something that has changed since it was last called.
Check = Callable[[], "str | None"]

MISSING = object()
WRAPPERS = (MethodType, partial, staticmethod, classmethod, property)
# Python and `unittest` add these as they need them.
CACHES = {
    *("__warningregistry__", "__slotnames__", "_classSetupFailed", "tearDown_exceptions"),
    *("__annotations__", "__annotations_cache__", "__annotate_func__"),
}
BUILTIN_NAMES = frozenset(vars(builtins))
get_referents = gc.get_referents


def write_counters() -> Callable[[dict[str, Any]], Callable[[], int]]:
    """Returns a function that starts watching a dictionary. The number changes with every write."""
    if sys.implementation.name != "cpython":
        return lambda _: lambda: 0

    if sys.version_info < (3, 12):
        # PEP 509 describes the version that these releases keep in each dictionary.
        class Dictionary(ctypes.Structure):
            _fields_ = [
                ("header", ctypes.c_byte * object.__basicsize__),
                ("used", ctypes.c_ssize_t),
                ("version", ctypes.c_uint64),
            ]

        def read_version(names: dict[str, Any]) -> Callable[[], int]:
            field = (ctypes.c_byte * 8).from_address(id(names) + Dictionary.version.offset)
            version = memoryview(field).cast("B").cast("Q")
            return lambda: version[0]

        return read_version

    writes: dict[int, int] = {}

    @ctypes.PYFUNCTYPE(ctypes.c_int, ctypes.c_int, *[ctypes.c_void_p] * 3)
    def count(event: int, address: int, key: int, value: int) -> int:
        writes[address] += 1
        return 0

    ctypes.pythonapi.Py_IncRef(ctypes.py_object(count))  # Python calls it until the process ends.
    watcher = ctypes.pythonapi.PyDict_AddWatcher(count)
    start_watching = ctypes.pythonapi.PyDict_Watch

    def watch(names: dict[str, Any]) -> Callable[[], int]:
        address = id(names)
        writes[address] = 0
        start_watching(watcher, ctypes.c_void_p(address))
        return lambda: writes[address]

    return watch


count_writes = write_counters()


def is_a(value: object, *kinds: type) -> bool:
    """Like `isinstance`, but runs none of the value's code."""
    return issubclass(type(value), kinds)


def is_definition(value: object) -> bool:
    return callable(value) or is_a(value, ModuleType, cached_property, *WRAPPERS)


def is_special(name: str) -> bool:
    return name.startswith("__") and name.endswith("__")


def attributes(owner: object) -> dict[str, Any]:
    """Returns an object's own dictionary. For a class, `vars` only returns a view of it."""
    names: dict[str, Any] = get_referents(vars(owner))[0] if is_a(owner, type) else vars(owner)
    return names


def has_variables(owner: object) -> bool:
    """Whether a module or a class has state that its own code may change."""
    names = attributes(owner)
    if is_a(owner, type):
        data = [name for name, value in names.items() if not is_definition(value)]
        data = [name for name in data if not hasattr(type(names[name]), "__get__")]
        return not all(name.isupper() or is_special(name) for name in data)

    members = list(names.values())
    members += [it for cls in members if is_a(cls, type) for it in vars(cls).values()]
    codes = [it.__code__ for it in members if is_a(it, FunctionType) and it.__globals__ is names]
    for code in codes:
        codes += [constant for constant in code.co_consts if is_a(constant, type(code))]
    return any(dis.opmap["STORE_GLOBAL"] in code.co_code[::2] for code in codes)


def watch_names(
    label: str,
    owner: object,
    *,
    is_fixed: Callable[[str, object], bool],
    free: Collection[str] = (),
    is_closed: bool = False,
    is_constant: bool = False,
) -> Check:
    """Watches the attributes of a module, a class or an instance.

    Those that `is_fixed` selects must keep their values. A new one must not hide another
    definition, and with `is_closed` there must be none. The `free` names are exempt from all that.
    With `is_constant`, a write that leaves no difference must have been undone, so it counts too.
    """
    names = attributes(owner)
    before = dict(names)
    writes = count_writes(names) if is_constant else lambda: 0
    writes_before = writes()

    hidden: Collection[str] = BUILTIN_NAMES
    if not is_a(owner, ModuleType):
        cls: Any = owner if is_a(owner, type) else type(owner)
        inherited = [item for base in cls.__mro__ for item in vars(base).items()]
        hidden = {name for name, value in inherited if callable(value)}

    def may_add(name: str, value: object) -> bool:
        if name in CACHES or "__path__" in before and not callable(value):  # It is a submodule.
            return True
        return not (is_closed or name in hidden or is_special(name) and callable(value))

    def check() -> str | None:
        nonlocal before, writes_before
        writes_now = writes()
        now = dict(names)
        if attributes(owner) is not names or any(type(name) is not str for name in now):
            return label

        changed = [
            n for n in {**before, **now} if before.get(n, MISSING) is not now.get(n, MISSING)
        ]
        for name in changed:
            if name in free:
                continue
            if is_fixed(name, before[name]) if name in before else not may_add(name, now[name]):
                return f"{label}.{name}"
        if writes_now != writes_before and not changed:
            return f"part of {label} for a while"

        before, writes_before = now, writes_now
        return None

    return check


def watch_function(label: str, function: FunctionType) -> Check:
    """Watches the defaults of keyword arguments, and the functions that a decorator has wrapped."""
    defaults = function.__kwdefaults__ or {}
    cells = [cell for cell in function.__closure__ or () if any(map(callable, get_referents(cell)))]

    def contents() -> list[object]:
        return [*defaults.values(), *get_referents(*cells)]

    before = contents()

    def check() -> str | None:
        now = contents()
        return None if len(now) == len(before) and all(map(is_, now, before)) else label

    return check


def watch_length(label: str, collection: Collection[object]) -> Check:
    length = len(collection)
    return lambda: None if len(collection) == length else label


def parts(value: Any) -> list[Any]:
    """Returns the objects that define what a module, a class, a function or an instance does."""
    if is_a(value, type):
        return [*vars(value).values(), *value.__bases__]
    if is_a(value, FunctionType):
        return get_referents(*value.__closure__ or ())
    if is_a(value, *WRAPPERS):
        return get_referents(value)
    return list(vars(value).values())
