"""Sets up the OpenTelemetry SDK, which reads the OTEL_* variables itself."""

import os

import grpc
from opentelemetry import trace
from opentelemetry.exporter.otlp.proto.grpc.trace_exporter import OTLPSpanExporter
from opentelemetry.instrumentation.grpc import aio_server_interceptor, filters
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor

# A shutdown may wait for two exports: the one in progress, and the final one.
EXPORT_TIMEOUT_SECONDS = 2


def start() -> TracerProvider:
    # The default sampler follows the caller's decision, and samples every new trace.
    provider = TracerProvider()

    if "OTEL_EXPORTER_OTLP_ENDPOINT" in os.environ:
        exporter = OTLPSpanExporter(timeout=EXPORT_TIMEOUT_SECONDS)
        # This processor exports from its own thread, so no call waits for it.
        provider.add_span_processor(BatchSpanProcessor(exporter))
        trace.set_tracer_provider(provider)

    return provider


def interceptor() -> grpc.aio.ServerInterceptor:
    """Continues the caller's trace with a server span, and sets that span's status."""
    only_tracking = filters.service_name("parcels.v1.Tracking")
    server_spans: grpc.aio.ServerInterceptor = aio_server_interceptor(
        filter_=only_tracking
    )
    return server_spans
