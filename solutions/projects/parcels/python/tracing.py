"""Sets up the OpenTelemetry SDK, which reads the OTEL_* variables itself."""

import os
import threading
from collections.abc import Callable

import grpc
from opentelemetry import trace
from opentelemetry.exporter.otlp.proto.grpc.trace_exporter import OTLPSpanExporter
from opentelemetry.instrumentation.grpc import aio_server_interceptor, filters
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor

FLUSH_TIMEOUT_SECONDS = 2


def start() -> Callable[[], None]:
    """Returns a function that exports the remaining spans."""
    # The default sampler follows the caller's decision, and samples every new trace.
    provider = TracerProvider()

    if "OTEL_EXPORTER_OTLP_ENDPOINT" in os.environ:
        exporter = OTLPSpanExporter()
        # This processor exports from its own thread, so no call waits for it.
        provider.add_span_processor(BatchSpanProcessor(exporter))
        trace.set_tracer_provider(provider)
        return lambda: flush(provider, exporter)

    return provider.shutdown


def flush(provider: TracerProvider, exporter: OTLPSpanExporter) -> None:
    # The provider takes no timeout, and the exporter's applies to each batch in turn.
    # Shutting down the exporter cancels the export in progress, and drops the rest.
    timer = threading.Timer(FLUSH_TIMEOUT_SECONDS, exporter.shutdown)
    timer.start()
    provider.shutdown()
    timer.cancel()


def interceptor() -> grpc.aio.ServerInterceptor:
    """Continues the caller's trace with a server span, and sets that span's status."""
    only_tracking = filters.service_name("parcels.v1.Tracking")
    server_spans: grpc.aio.ServerInterceptor = aio_server_interceptor(
        filter_=only_tracking
    )
    return server_spans
