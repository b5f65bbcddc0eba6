"""Tells backlings why a test failed. Its manual defines the format, under "Test events"."""

from __future__ import annotations

import json
import os
from contextlib import suppress
from io import FileIO
from typing import Literal

Kind = Literal["cpu_limit", "work_limit", "blocked"]

_PATH = os.environ.get("BACKLINGS_EVENTS")
_MAX_QUOTE, _MAX_VALUE = 2000, 64 << 10  # In bytes.


class _State:
    test = ""


_state = _State()


def begin_test(name: str) -> None:
    _state.test = name


def _cut(text: str, size: int) -> str:
    return text.encode("utf-8", "replace")[:size].decode("utf-8", "ignore")


def report(
    quote: str | None = None,
    *,
    kind: Kind | None = None,
    input: str | None = None,
    expected: str | None = None,
    actual: str | None = None,
    place: str | None = None,
    ends_run: bool = False,
) -> None:
    """Reports facts about any failure that contains `quote`, or else about the running test's."""
    if not _PATH:
        return

    texts = {
        "event": "failure",
        "test": _state.test,
        "quote": quote and _cut(quote.strip(), _MAX_QUOTE),
        "kind": kind,
        "input": input,
        "expected": expected,
        "actual": actual,
        "place": place,
    }
    event: dict[str, object] = {
        key: _cut(text, _MAX_VALUE) for key, text in texts.items() if text is not None
    }
    if ends_run:
        event["ends_run"] = True

    line = json.dumps(event, ensure_ascii=False, separators=(",", ":")) + "\n"
    with suppress(OSError), FileIO(_PATH, "a") as file:
        file.write(line.encode())
