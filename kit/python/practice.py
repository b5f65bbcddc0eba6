"""Test helpers for the Python exercises. Needs only the standard library."""

from __future__ import annotations

import ast
import io
import itertools
import math
import os
import random
import re
import sys
import threading
import time
import unittest
from collections import deque
from collections.abc import Callable, Iterable, Iterator, MappingView, Sequence
from contextlib import redirect_stderr, redirect_stdout, suppress
from functools import cached_property, partial, wraps
from types import BuiltinFunctionType, FrameType, ModuleType
from typing import Any

import prelude
from prelude import ListNode as ListNode
from prelude import TreeNode as TreeNode

__unittest = __tracebackhide__ = True  # unittest and pytest omit this file from tracebacks.

_SCALARS = {int, float, str, bool, type(None)}
_TOO_SLOW = "exceeded the CPU time limit (an infinite loop, or too slow)"
_STALE_STATE = (
    "This input passes on its own, so an earlier call has left state behind.\n"
    "Look for a mutable default argument, a class attribute, a global variable or a cache."
)
_SMALL_STACK = "Recursion is limited more than usual on this machine, so your code may be correct."
_OUTPUT_FUNCTIONS = r"print|(pprint\.)?pp(rint)?|(sys\.)?std(out|err)\.write|log\w*\.(debug|info)"


class Rejected(BaseException):
    """Fails a call with this message. `except Exception` doesn't catch it."""


class OverBudget(Rejected):
    """Fails a call that used too much memory or too many operations, not counting its output."""


def make_list(values: Sequence[int]) -> ListNode | None:
    head = None
    for value in reversed(values):
        head = ListNode(value, head)
    return head


def make_tree(values: Sequence[int | None]) -> TreeNode | None:
    """Builds a tree from its values in level order, where None is a missing child."""
    nodes = [None if value is None else TreeNode(value) for value in values]
    children = iter(nodes[1:])
    for node in filter(None, nodes):
        node.left, node.right = next(children, None), next(children, None)
    return nodes[0] if nodes else None


def _walk(start: Any, kind: str, *links: str) -> list[Any]:
    nodes, seen = [start], set()
    for node in nodes:
        if node is not None:
            if not hasattr(node, links[0]):
                raise Rejected(f"expected a {kind} or None, but found {show(node)}")
            if id(node) in seen:
                raise Rejected("the result has a cycle, or links to the same node twice")
            seen.add(id(node))
            for link in links:
                nodes.append(getattr(node, link))
    while nodes and nodes[-1] is None:
        nodes.pop()
    return nodes


def list_nodes(head: Any) -> list[Any]:
    return _walk(head, "ListNode", "next")


def tree_nodes(root: Any) -> list[Any]:
    """Returns the nodes in level order, where None is a missing child."""
    return _walk(root, "TreeNode", "left", "right")


def list_values(head: Any) -> list[Any]:
    return [node.val for node in list_nodes(head)]


def tree_values(root: Any) -> list[Any]:
    return [None if node is None else node.val for node in tree_nodes(root)]


class Argument:
    """An argument that is shown as `value` and passed as a fresh `build(value)`."""

    def __init__(self, value: Any, build: Callable[[Any], Any]) -> None:
        self.value, self.build = value, build


linked = partial(Argument, build=make_list)
tree = partial(Argument, build=make_tree)


def counted(values: Sequence[Any], limit: int, kind: type = list) -> Argument:
    """A list or tuple that rejects a call once it has read more than `limit` elements."""

    def build(values: list[Any]) -> Any:
        reads = 0

        def read(name: str, self: Any, *args: Any, **options: Any) -> Any:
            nonlocal reads
            result = getattr(kind, name)(self, *args, **options)
            if name == "__getitem__":
                reads += len(result) if isinstance(args[0], slice) else 1
            else:
                reads += len(self)
            if reads > limit:
                raise OverBudget(f"read more than {limit} elements of the list")
            return result

        def method(name: str) -> Callable[..., Any]:
            return lambda *args, **options: read(name, *args, **options)

        names = "__getitem__ __contains__ __add__ __mul__ copy count index insert remove sort"
        methods = {name: method(name) for name in names.split()}
        methods["__iter__"] = lambda self: (self[i] for i in range(len(self)))
        methods["__reversed__"] = lambda self: (self[~i] for i in range(len(self)))
        methods["__radd__"] = lambda self, other: other + self[:]
        return type("CountedList", (kind,), methods)(values)

    return Argument(values, build)


def counted_comparisons(values: list[int], limit: int) -> Argument:
    """A list of integers that rejects a call once it has made more than `limit` comparisons."""

    def build(values: list[int]) -> Any:
        comparisons = itertools.count(1)

        def compare(name: str, self: int, other: object) -> Any:
            if next(comparisons) > limit:
                raise OverBudget(f"made more than {limit:,} comparisons")
            return getattr(int, name)(self, other)

        def method(name: str) -> Callable[..., Any]:
            return lambda self, other: compare(name, self, other)

        names = "__lt__ __le__ __gt__ __ge__ __eq__ __ne__".split()
        methods = {name: method(name) for name in names}
        return list(map(type("Counted", (int,), {**methods, "__hash__": int.__hash__}), values))

    return Argument(values, build)


def with_memory_limit(kib: int) -> Callable[..., Any]:
    """Returns a `call` for `Problem` that rejects a peak allocation of more than `kib` KiB."""
    import tracemalloc  # Slow to import, and rarely needed.

    def call(function: Callable[..., Any], *args: Any) -> Any:
        tracemalloc.start()
        try:
            result = function(*args)
            if tracemalloc.get_traced_memory()[1] > kib * 1024:
                raise OverBudget(f"allocated more than {kib} KiB")
            return result
        finally:
            tracemalloc.stop()

    return call


def _profiled(hook: Callable[..., None], function: Callable[..., Any], *args: Any) -> Any:
    sys.setprofile(hook)
    try:
        return function(*args)
    finally:
        sys.setprofile(None)


def forbidding(*names: str) -> Callable[..., Any]:
    """Returns a `call` for `Problem` that rejects any use of these built-ins or modules."""

    def call(function: Callable[..., Any], *args: Any) -> Any:
        used: set[Any] = set()

        def record(frame: FrameType, event: str, callee: Any) -> None:
            if event == "c_call":
                used.update([callee.__name__, callee.__module__])
            used.add(frame.f_globals.get("__name__"))

        result = _profiled(record, function, *args)
        if found := sorted(used.intersection(names)):
            raise OverBudget(f"used `{found[0].lstrip('_')}`, which this exercise doesn't allow")
        return result

    return call


def without_recursion(function: Callable[..., Any], *args: Any) -> Any:
    """A `call` for `Problem` that rejects a call stack of more than 500 frames."""

    def check_depth(*_: object) -> None:
        with suppress(ValueError):  # The call stack isn't that deep.
            sys._getframe(500)
            raise Rejected("used recursion")

    return _profiled(check_depth, function, *args)


class Valid:
    """An expected value that is shown as `description` and equals whatever `accepts` accepts."""

    def __init__(self, description: str, accepts: Callable[[Any], object]) -> None:
        self.description, self.accepts = description, accepts

    def __repr__(self) -> str:
        return self.description

    def __eq__(self, actual: object) -> bool:
        try:
            return bool(self.accepts(actual))
        except (TypeError, ValueError, LookupError, AttributeError):  # The shape is wrong.
            return False


def any_order(expected: list[Any], nested: bool = False) -> Valid:
    """Matches any permutation. If `nested`, the inner lists may be in any order too."""

    def normalize(items: list[Any]) -> list[Any]:
        return sorted(map(sorted, items)) if nested else sorted(items)

    return Valid(
        f"{show(expected)} in any order",
        lambda actual: isinstance(actual, list) and normalize(actual) == normalize(expected),
    )


def close_to(expected: float, tolerance: float = 1e-5) -> Valid:
    close = partial(math.isclose, expected, rel_tol=tolerance, abs_tol=tolerance)
    return Valid(f"{expected:.10g} (within {tolerance})", close)


def _copy(value: Any) -> Any:
    """Copies an argument or a result, turning other collections into lists."""
    if isinstance(value, Argument):
        return value.build(_copy(value.value))
    if isinstance(value, (set, frozenset)):
        value = sorted(value, key=repr)
    if type(value) in _SCALARS or not isinstance(value, (list, tuple, deque, range, MappingView)):
        return value
    items: list[Any] = list.copy(value) if isinstance(value, list) else list(value)  # type: ignore
    return items if set(map(type, items)) <= _SCALARS else [_copy(item) for item in items]


def show(value: Any, width: int = 160) -> str:
    """Like `repr`, but shortened and without addresses."""
    if isinstance(value, Argument):
        return show(value.value, width)
    if isinstance(value, list):
        parts = []
        for item in list.__iter__(value):
            if width <= 0:
                parts.append(f"... {len(value):,} items in all")
                break
            parts.append(show(item, width - 2))
            width -= len(parts[-1]) + 2
        return f"[{', '.join(parts)}]"
    if isinstance(value, str) and len(value) > 160:
        return f"{value[:80]!r}... ({len(value):,} characters)"
    if isinstance(value, int) and value.bit_length() > 500:
        return f"<an integer of {value.bit_length():,} bits>"
    text = re.sub(r" at 0x\w+", "", repr(value))
    return text if len(text) <= 240 or isinstance(value, Valid) else text[:240] + "..."


def _show_call(name: str, args: Sequence[Any]) -> str:
    return f"{name}({', '.join(map(show, args))})"


def _expecting(call: str, expected: Any) -> str:
    """Returns a failure message up to the actual result."""
    return f"{call}\nexpected: {show(expected)}\nactual:   "


def _show_actual(actual: Any, expected: Any) -> str:
    text = show(actual)
    is_shortened = "..." in text or "..." in show(expected)
    if isinstance(actual, (list, str)) and type(actual) is type(expected) and is_shortened:
        for i, (got, wanted) in enumerate(zip(actual, expected)):
            if got != wanted:
                return f"{text}\nat index {i}: expected {show(wanted)}, actual {show(got)}"
    return text


def expect(what: str, actual: Any, expected: Any) -> None:
    """Fails the test unless the two values are equal. `what` describes the input."""
    if actual != expected:
        raise Rejected(f"{what}\nexpected: {show(expected, 400)}\nactual:   {show(actual, 400)}")


def cases(count: int, max_size: int, min_size: int = 1) -> Iterator[tuple[random.Random, int]]:
    """Yields a seeded generator and a size `count` times, smallest sizes first."""
    rng = random.Random(1)
    for i in range(count):
        yield rng, min_size + i * (max_size - min_size + 1) // count


# Python shares the integers up to 256, so only larger ones tell `is` from `==`. See `fresh`.
LARGE_IDS = (257, 1_000, 2**53 + 1)


def fresh(value: Any) -> Any:
    """Returns an equal value made of new objects, as if it had arrived over the network.

    Python always shares small integers and one-letter strings. Objects other than integers,
    strings, built-in collections and frozen dataclasses are returned as they are.
    """
    kind = type(value)
    if kind is str:
        return (value + " ")[:-1]
    if kind is int:
        return value + 1 - 1
    if kind in (list, tuple, set):
        return kind(map(fresh, value))
    if kind is dict:
        return {fresh(key): fresh(item) for key, item in value.items()}
    if hasattr(kind, "__dataclass_params__") and kind.__dataclass_params__.frozen:
        fields = [name for name, field in kind.__dataclass_fields__.items() if field.init]
        return kind(**{name: fresh(getattr(value, name)) for name in fields})
    return value


def _fresh_if_small(value: Any) -> Any:
    """Like `fresh`, but skips long lists, because those test speed and are slow to copy."""
    if type(value) in (list, tuple) and len(value) <= 16:
        return type(value)(map(_fresh_if_small, value))
    return fresh(value) if type(value) in _SCALARS else value


def similar_names(name: str) -> list[str]:
    """Returns `name` and others that a match by prefix, suffix or letter case confuses with it.

    The one with a space also sorts differently once a separator is appended to each name.
    """
    return [name, f"{name}1", f"{name}10", f"{name} 2", f"re{name}", name.swapcase()]


def batch_boundaries(size: int) -> list[int]:
    """Returns the item counts that exactly fill one or two batches, and their neighbors."""
    return [batches * size + extra for batches in (1, 2) for extra in (-1, 0, 1)]


def random_calls(rng: random.Random, count: int, *methods: Sequence[Any]) -> Iterator[Any]:
    """Yields up to `count` calls such as `("put", "a", 1)`, given `("put", keys, values)`.

    Each argument is drawn from a sequence, or from a function that returns the values that are
    valid at that point. If there are none, the call is skipped. Repeat a method to favor it.
    """
    for name, *arguments in rng.choices(methods, k=count):
        choices = [values() if callable(values) else values for values in arguments]
        if all(choices):
            yield (name, *map(rng.choice, choices))


def check_calls(
    what: str, subject: Any, model: Any, calls: Iterable[Sequence[Any]], state: Sequence[str] = ()
) -> None:
    """Makes each call on `model` and, with fresh arguments, on `subject`, which `what` describes.

    The results must be equal, and so must the attributes that `state` names. Where the model
    returns `...`, any result passes. An iterator is compared as a list.
    """
    history: list[Sequence[Any]] = []

    def describe(timed_out: bool) -> str:
        return ", ".join([what, *(_show_call(name, args) for name, *args in history)]) + "\n"

    def run() -> None:
        for name, *args in calls:
            history.append((name, *args))
            expected, actual = getattr(model, name)(*args), getattr(subject, name)(*fresh(args))
            if expected is not ...:
                result = list(actual) if isinstance(actual, Iterator) else actual
                expect("the result of the last call", result, expected)
            for attribute in state:
                expect(attribute, getattr(subject, attribute), getattr(model, attribute))

    _attempt(run, describe)


def random_tree(rng: random.Random, values: Sequence[int]) -> list[Any]:
    """Arranges `values` in a tree of random shape and returns it in level order."""
    top = TreeNode()
    free = [(top, "left")]
    for value in values:
        node = TreeNode(value)
        setattr(*free.pop(rng.randrange(len(free))), node)
        free += [(node, "left"), (node, "right")]
    return tree_values(top.left)


def _debugging() -> bool:
    monitoring = getattr(sys, "monitoring", None)
    return bool(sys.gettrace() or "pydevd" in sys.modules or monitoring and monitoring.get_tool(0))


_running: tuple[float, FrameType] | None = None  # The deadline and frame of the current call.
_stack_size = 8 << 20  # The stack of the current test. This is typical for a main thread.
_has_full_stack = False

_SHALLOW, _DEEP = 5_000, 500_000  # Recursion limits.


def _limited(function: Callable[[], Any], seconds: float, depth: int = 0) -> Any:
    """Calls `function` with a CPU time limit, and lets it recurse to at least `depth`."""
    global _running
    # A low limit for small inputs reports infinite recursion well before the time is up.
    depth = min(_DEEP, max(depth, _DEEP if seconds >= 1 else _SHALLOW))
    if sys.version_info < (3, 11):  # In these versions, every Python call uses the C stack.
        depth = min(depth, _stack_size // 1024)
    previous = sys.getrecursionlimit()
    sys.setrecursionlimit(depth)
    deadline, outer_call = time.process_time() + seconds, _running
    try:
        _running = deadline, sys._getframe()
        result = function()
    finally:
        _running = outer_call
        sys.setrecursionlimit(previous)
    if time.process_time() > deadline and not _debugging():
        raise Rejected
    return result


def _raise_c_recursion_limit() -> bool:
    """Lets this thread recurse through `@cache` or `map` as deeply as its stack allows.

    Python 3.12 and 3.13 have a separate, fixed limit for calls through C code. Its counter is in
    the thread state, and it is the only field there that `Py_LeaveRecursiveCall` increments.
    Returns whether the limit is out of the way.
    """
    if sys.version_info[:2] not in ((3, 12), (3, 13)):
        return True
    with suppress(ImportError, AttributeError):  # Python can be built without ctypes.
        import ctypes

        state = ctypes.PYFUNCTYPE(ctypes.c_void_p)(("PyThreadState_Get", ctypes.pythonapi))()
        fields = (ctypes.c_int * 24).from_address(state)
        before = fields[:]
        ctypes.pythonapi.Py_LeaveRecursiveCall()
        after = fields[:]
        counters = [i for i in range(len(fields)) if after[i] == before[i] + 1]
        if len(counters) == 1:
            fields[counters[0]] = max(after[counters[0]], _stack_size // 512)
            return True
    return False


def _stack_sizes() -> list[int]:
    """Returns the stack sizes to try, largest first. Windows allows less than 256 MiB."""
    sizes = [mib << 20 for mib in (1024, 255, 64, 16)]
    if sys.platform != "win32":
        import resource

        for kind in (resource.RLIMIT_AS, resource.RLIMIT_DATA):
            limit = resource.getrlimit(kind)[0]
            if limit != resource.RLIM_INFINITY:  # Leave most of the memory for the heap.
                sizes = [size for size in sizes if size <= limit // 4]
    return sizes


def _start_with_a_large_stack(work: Callable[[], None]) -> threading.Thread | None:
    """Starts `work` on a new thread. Returns None if this machine doesn't allow that."""

    def run(size: int) -> None:
        global _stack_size, _has_full_stack
        _stack_size = size
        threading.stack_size(0)  # The answer's own threads get the default.
        _has_full_stack = _raise_c_recursion_limit() and size >= 64 << 20
        work()

    for size in _stack_sizes():
        with suppress(RuntimeError, ValueError, OverflowError, MemoryError):
            threading.stack_size(size)
            worker = threading.Thread(target=run, args=[size], daemon=True)
            worker.start()
            return worker
    return None


def _watch(worker: threading.Thread) -> None:
    """Waits for `worker`, and interrupts each call that runs out of time."""
    while worker.is_alive():
        call = _running
        if call and time.process_time() > call[0] and not call[1].f_trace:
            # Without ctypes, a slow call only fails once it returns.
            with suppress(ImportError, AttributeError):
                import ctypes  # Slow to import, and rarely needed.

                if call is _running:
                    interrupt = ctypes.pythonapi.PyThreadState_SetAsyncExc
                    interrupt(ctypes.c_ulong(worker.ident or 0), ctypes.py_object(Rejected))
        worker.join(0.05)


def _supervised(test: Callable[[Any], None]) -> Callable[[Any], None]:
    """Runs a test on a thread with a large stack, and interrupts calls that run out of time."""

    @wraps(test)
    def run(self: Any) -> None:
        if _debugging():
            return test(self)
        errors: list[BaseException] = []

        def work() -> None:
            try:
                test(self)
            except Rejected as error:
                errors.append(AssertionError(str(error) or _TOO_SLOW))
            except BaseException as error:
                errors.append(error)

        if worker := _start_with_a_large_stack(work):
            _watch(worker)
        else:
            work()
        if errors:
            raise errors.pop()

    return run


class TestCase(unittest.TestCase):
    """Runs tests in the order they are written, with CPU time limits and a large stack."""

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        module = getattr(sys.modules.get(cls.__module__), "__dict__", {})
        file = os.path.basename(module.get("__file__", ""))
        if cls.__module__ == "__main__" and file.startswith("test_"):
            # The rest of the script hasn't run yet, so this imports it by name, and then exits.
            # An exit handler wouldn't do, because it can't start threads or set the exit code.
            unittest.main(file.removesuffix(".py"))
        module.setdefault("load_tests", partial(_classes_in_order, module))
        for name in [name for name in vars(cls) if name.startswith("test")]:
            setattr(cls, name, _supervised(getattr(cls, name)))


def _classes_in_order(module: dict[str, Any], loader: Any, suites: Any, pattern: object) -> Any:
    """Implements unittest's `load_tests` protocol. There is one suite for each class."""
    classes = [value for value in module.values() if isinstance(value, type)]
    ordered = sorted(suites, key=lambda suite: [classes.index(type(test)) for test in suite])
    return loader.suiteClass(ordered)


def _methods_in_order(loader: unittest.TestLoader, cls: type[unittest.TestCase]) -> Sequence[str]:
    names = _methods_by_name(loader, cls)
    written = [name for base in reversed(cls.__mro__) for name in vars(base)]
    return sorted(names, key=written.index) if issubclass(cls, TestCase) else names


# pytest lists a class's tests with this method too.
_methods_by_name = unittest.TestLoader.getTestCaseNames
setattr(unittest.TestLoader, "getTestCaseNames", _methods_in_order)  # noqa: B010


def _attempt(function: Callable[[], Any], describe: Callable[[bool], str]) -> Any:
    """Turns an error into a failure that shows the input, with the error as its cause.

    `describe(timed_out)` returns the start of the message, and what happened is appended to it.
    """
    try:
        return function()
    except NotImplementedError:
        raise
    except Rejected as error:
        raise AssertionError(f"{describe(not error.args)}{str(error) or _TOO_SLOW}") from None
    except (Exception, SystemExit) as error:
        frames, entry = deque[Any](maxlen=8), error.__traceback__
        while entry:
            if entry.tb_frame.f_globals is not globals():
                frames.append(entry)
            entry = entry.tb_next
        # The error's own text differs between Python versions, so only the cause includes it.
        cause = error.with_traceback(frames[0] if frames else None)
        message = f"{describe(False)}raised {type(error).__name__}"
        if isinstance(error, RecursionError) and not _has_full_stack:
            message += f"\n{_SMALL_STACK}"
        raise AssertionError(message) from cause


def _discard() -> io.TextIOWrapper:
    return io.TextIOWrapper(io.BytesIO(), "utf-8")


class _RemoveOutput(ast.NodeTransformer):
    """Removes the statements that print something, along with the work in their arguments."""

    def visit_Expr(self, node: ast.Expr) -> ast.AST:
        function = ast.unparse(node.value.func) if isinstance(node.value, ast.Call) else ""
        prints = re.fullmatch(_OUTPUT_FUNCTIONS, function)
        return ast.copy_location(ast.Pass(), node) if prints else node


class _Answer:
    def __init__(self, test_file: str, names: dict[str, Any] | None) -> None:
        directory, test_name = os.path.split(os.path.abspath(test_file))
        self.file = test_name.removeprefix("test_")
        self.path = os.path.join(directory, self.file)
        self.names = names or {}
        self.recursion_limit = 0  # What the module sets when it is loaded.
        self.was_called = False

    @cached_property
    def module(self) -> Any:
        """The learner's module. It has the prelude's names even if it doesn't import them."""
        return self._load(with_output=True)

    def _load(self, with_output: bool) -> ModuleType:
        module = ModuleType(self.file.removesuffix(".py"))
        names = vars(module)
        names.update({name: value for name, value in vars(prelude).items() if name[0] != "_"})
        names.update(self.names, __file__=self.path)
        sys.modules[module.__name__] = module
        with open(self.path, "rb") as file:
            source: Any = file.read()
        if not with_output:
            source = _RemoveOutput().visit(ast.parse(source))
        # This inherits lazy annotations, so `int | None` works on Python 3.9 too.
        code = compile(source, self.path, "exec")

        def load() -> None:
            default = sys.getrecursionlimit()
            exec(code, names)
            if sys.getrecursionlimit() != default:
                self.recursion_limit = sys.getrecursionlimit()

        _attempt(partial(_limited, load, 2), lambda _: f"loading {self.file}\n")
        for name, value in self.names.items():
            # An import doesn't bring back a library function that the tests have replaced.
            if isinstance(names.get(name), BuiltinFunctionType):
                names[name] = value
        return module

    def _judge(self, check: Callable[[], Any]) -> Any:
        """Runs `check`, and repeats it if the cause of a failure may be outside the algorithm."""
        is_first, self.was_called = not self.was_called, True
        random_state = random.getstate()

        def passes_alone(with_output: bool) -> list[Any]:
            """Returns a list with the result from a fresh copy of the module, or an empty one."""
            original = self.module
            with redirect_stdout(_discard()), redirect_stderr(_discard()):
                try:
                    vars(self)["module"] = self._load(with_output)
                    random.setstate(random_state)
                    return [check()]
                except Exception:
                    return []
                finally:
                    vars(self)["module"] = sys.modules[original.__name__] = original

        try:
            return check()
        except AssertionError as error:
            if "module" not in vars(self) or str(error).endswith(_TOO_SLOW):
                raise
            if not is_first and passes_alone(with_output=True):
                error.args = (f"{error}\n{_STALE_STATE}",)
            elif isinstance(error.__context__, OverBudget):
                if results := passes_alone(with_output=False):
                    return results[0]
            raise

    def find(self, class_name: str, *methods: str) -> Any:
        """Returns one of the learner's classes, after checking that it has these methods."""
        found = getattr(self.module, class_name, None)
        if found is None:
            raise AssertionError(f"{self.file} must define a class named {class_name}")
        for method in methods:
            if not hasattr(found, method):
                raise AssertionError(f"class {class_name} must have a method named {method}")
        return found


class Problem(_Answer):
    """A method of `Solution`, in the file that `test_file` is named after.

    `call(method, *args)` replaces the plain call, and `view(result)` converts its result. With
    `in_place`, the result is the first argument. `names` are predefined in the learner's module.
    """

    def __init__(
        self,
        test_file: str,
        method: str,
        *,
        view: Callable[[Any], Any] = lambda result: result,
        in_place: bool = False,
        call: Callable[..., Any] = lambda method, *args: method(*args),
        names: dict[str, Any] | None = None,
        class_name: str = "Solution",
    ) -> None:
        super().__init__(test_file, names)
        self.class_name, self.method = class_name, method
        self.view, self.in_place, self.call = view, in_place, call

    def check(self, *args: Any, expected: Any, seconds: float = 0.25) -> Any:
        """Calls the method on copies of `args`, checks the result and returns it."""
        return self._judge(partial(self._check, args, expected, seconds))

    def _check(self, args: Sequence[Any], expected: Any, seconds: float) -> Any:
        solution = self.find(self.class_name, self.method)
        copies = [_copy(_fresh_if_small(arg)) for arg in args]

        def call() -> Any:
            result = self.call(getattr(solution(), self.method), *copies)
            return list(result) if isinstance(result, Iterator) else result

        def run() -> Any:
            result = _limited(call, seconds, self.recursion_limit)
            return _copy(self.view(copies[0] if self.in_place else result))

        actual = _attempt(run, lambda _: _expecting(_show_call(self.method, args), expected))
        if expected != actual:
            note = "\nthe first argument after the call:" if self.in_place else ""
            shown = _show_call(self.method, args)
            raise AssertionError(
                _expecting(shown + note, expected) + _show_actual(actual, expected)
            )
        return actual


class TopLevel(Problem):
    """Like `Problem`, but calls a function or class of the module itself."""

    def find(self, class_name: str, *methods: str) -> Any:
        module = self.module
        if not hasattr(module, self.method):
            raise AssertionError(f"{self.file} must define {self.method}")
        return lambda: module


class Design(_Answer):
    """A class that must behave like `model`. Where the model returns None, any result passes."""

    def __init__(
        self, test_file: str, class_name: str, model: Any, names: dict[str, Any] | None = None
    ) -> None:
        super().__init__(test_file, names)
        self.class_name, self.model = class_name, model

    def check(self, args: Sequence[Any], steps: Sequence[Any], seconds: float = 0.25) -> None:
        """Constructs the class from `args`, then runs steps such as `("put", 1, 2)`."""
        self._judge(partial(self._check, args, steps, seconds))

    def _check(self, args: Sequence[Any], steps: Sequence[Any], seconds: float) -> None:
        design = self.find(self.class_name, *dict.fromkeys(step[0] for step in steps))
        model = self.model(*map(_copy, args))
        flat = {type(arg) for step in steps for arg in step} <= _SCALARS
        wanted = [getattr(model, s[0])(*(s[1:] if flat else _copy(s[1:]))) for s in steps]
        copies, calls, done = _copy(args), _fresh_if_small(steps if flat else _copy(steps)), 0

        def run() -> None:
            nonlocal done
            instance = design(*copies)
            for step, expected in zip(calls, wanted):
                done += 1
                actual = getattr(instance, step[0])(*step[1:])
                if expected is not None:
                    actual = actual if type(actual) in _SCALARS else _copy(actual)
                    if expected != actual:
                        raise Rejected(_show_actual(actual, expected))

        def describe(timed_out: bool) -> str:
            end = len(steps) if timed_out else done  # Where the time runs out varies.
            start = max(0, end - (5 if end > 40 else 40))
            shown = [f"... {start:,} operations ..."] if start else []
            shown += [_show_call(step[0], step[1:]) for step in steps[start:end]]
            history = ", ".join([_show_call(self.class_name, args), *shown])
            return _expecting(history, wanted[end - 1] if end else None)

        _attempt(partial(_limited, run, seconds, self.recursion_limit), describe)
