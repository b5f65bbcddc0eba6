"""Request IDs and W3C Trace Context. The IDs are passed on, but no span is recorded."""

import re
import secrets
import uuid
from dataclasses import dataclass
from typing import Self

from opentelemetry import trace
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

PROPAGATOR = TraceContextTextMapPropagator()


@dataclass(frozen=True)
class Trace:
    request_id: str
    trace_id: int
    sampled: bool

    @classmethod
    def from_headers(cls, headers: dict[str, str]) -> Self:
        """Keeps the caller's IDs, and replaces those that are missing or invalid."""
        headers = {name.lower(): value for name, value in headers.items()}
        request_id = headers.get("x-request-id", "")
        if not re.fullmatch(r"[A-Za-z0-9_.-]{1,64}", request_id):
            request_id = uuid.uuid4().hex
        parent = trace.get_current_span(PROPAGATOR.extract(headers)).get_span_context()
        if parent.is_valid:
            return cls(request_id, parent.trace_id, parent.trace_flags.sampled)
        return cls(request_id, secrets.randbits(128), sampled=True)

    def headers(self) -> dict[str, str]:
        """Returns the headers for an outgoing call, which gets a new span ID."""
        span = trace.SpanContext(
            trace_id=self.trace_id,
            span_id=secrets.randbits(64),
            is_remote=False,
            trace_flags=trace.TraceFlags(self.sampled),
        )
        context = trace.set_span_in_context(trace.NonRecordingSpan(span))
        headers = {"x-request-id": self.request_id}
        PROPAGATOR.inject(headers, context)
        return headers

    def log_fields(self) -> dict[str, str]:
        return {"request_id": self.request_id, "trace_id": f"{self.trace_id:032x}"}
