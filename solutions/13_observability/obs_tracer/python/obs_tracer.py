from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from queue import Full, Queue
from typing import Protocol


class Host(Protocol):
    def now(self) -> float: ...
    def new_trace_id(self) -> int: ...
    def new_span_id(self) -> int: ...
    def sample(self) -> bool: ...


@dataclass(frozen=True)
class SpanContext:
    trace_id: int
    span_id: int
    sampled: bool


@dataclass(frozen=True)
class Span:
    name: str
    context: SpanContext
    parent_id: int | None  # The parent's span ID.
    start: float
    end: float
    error: str | None


# A thread-local variable wouldn't work, because asyncio tasks share a thread.
ACTIVE: ContextVar[SpanContext | None] = ContextVar("active_span", default=None)
TRACEPARENT = re.compile("00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})")
SAMPLED_FLAG = 0x01


def active_span() -> SpanContext | None:
    """Returns the context of the active span, whichever tracer started it."""
    return ACTIVE.get()


class Tracer:
    def __init__(self, host: Host, finished: Queue[Span]) -> None:
        self.host = host
        self.finished = finished  # An exporter takes the spans from this bounded queue.
        self.dropped = 0

    @contextmanager
    def span(self, name: str, parent: SpanContext | None = None) -> Iterator[SpanContext]:
        parent = parent or active_span()
        context = SpanContext(
            trace_id=parent.trace_id if parent else self.host.new_trace_id(),
            span_id=self.host.new_span_id(),
            # Head-based sampling: only the root decides, so a trace is kept or dropped as a whole.
            sampled=parent.sampled if parent else self.host.sample(),
        )

        start = self.host.now()
        error = None
        token = ACTIVE.set(context)
        try:
            yield context
        except Exception as exception:
            error = type(exception).__name__
            raise
        finally:
            # Restore the previously active span, which isn't necessarily the parent.
            ACTIVE.reset(token)
            if context.sampled:
                parent_id = parent.span_id if parent else None
                self._report(Span(name, context, parent_id, start, self.host.now(), error))

    def _report(self, span: Span) -> None:
        # Losing a span is better than making a request wait for a slow exporter.
        try:
            self.finished.put_nowait(span)
        except Full:
            self.dropped += 1


def inject(headers: dict[str, str]) -> None:
    """Sets the "traceparent" header from the active span. Without one, it does nothing.

    The value is "00-TRACE-SPAN-FLAGS", where the fields have 32, 16 and 2 lowercase hex digits.
    The flags are 01 if the span is sampled, and 00 otherwise.
    """
    if context := active_span():
        flags = int(context.sampled)
        headers["traceparent"] = f"00-{context.trace_id:032x}-{context.span_id:016x}-{flags:02x}"


def extract(headers: dict[str, str]) -> SpanContext | None:
    """Reads the "traceparent" header without changing `headers`, whose names are lowercase.

    Returns `None` if it is missing, doesn't have exactly the format above, or has an ID of zero.
    The flags may have any value, and only their lowest bit means "sampled".
    """
    match = TRACEPARENT.fullmatch(headers.get("traceparent", ""))
    if match is None:
        return None

    trace_id, span_id, flags = (int(field, 16) for field in match.groups())
    if trace_id == 0 or span_id == 0:
        return None
    return SpanContext(trace_id, span_id, sampled=bool(flags & SAMPLED_FLAG))
