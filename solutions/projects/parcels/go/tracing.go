package main

import (
	"context"
	"fmt"
	"log"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"go.opentelemetry.io/contrib/instrumentation/google.golang.org/grpc/otelgrpc"
	"go.opentelemetry.io/contrib/instrumentation/google.golang.org/grpc/otelgrpc/filters"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracegrpc"
	"go.opentelemetry.io/otel/propagation"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
	"google.golang.org/grpc"
)

const flushTimeout = 2 * time.Second

// startTracing sets up the OpenTelemetry SDK, which reads the OTEL_* variables itself.
func startTracing() (*sdktrace.TracerProvider, error) {
	exporter, err := otlptracegrpc.New(context.Background())
	if err != nil {
		return nil, fmt.Errorf("creating the span exporter: %w", err)
	}

	// The batcher exports from its own goroutine, so no call waits for the collector.
	// The default sampler follows the caller's decision, and samples every new trace.
	provider := sdktrace.NewTracerProvider(sdktrace.WithBatcher(exporter))
	otel.SetTracerProvider(provider)

	// The default propagator does nothing, so every call would start a new trace.
	otel.SetTextMapPropagator(propagation.TraceContext{})
	return provider, nil
}

func flushSpans(provider *sdktrace.TracerProvider) {
	// Without a deadline, the exporter would keep retrying a collector that is down.
	ctx, cancel := context.WithTimeout(context.Background(), flushTimeout)
	defer cancel()

	if err := provider.Shutdown(ctx); err != nil {
		log.Printf("exporting the last spans: %v", err)
	}
}

// serverSpans continues each caller's trace with a server span.
// The span is only an error if the status code blames the server.
func serverSpans() grpc.ServerOption {
	onlyTracking := otelgrpc.WithFilter(filters.ServiceName(serviceName))
	return grpc.StatsHandler(otelgrpc.NewServerHandler(onlyTracking))
}

// clientSpans starts a span for each outgoing call, and sends its traceparent. The
// parent is the span in the call's context, so context.Background would break the trace.
func clientSpans() grpc.DialOption {
	return grpc.WithStatsHandler(otelgrpc.NewClientHandler())
}

func addParcelIDToSpan(ctx context.Context, id string) {
	trace.SpanFromContext(ctx).SetAttributes(attribute.String("parcel.id", id))
}

// traceHeaders returns the record headers that name the span in ctx as the parent.
func traceHeaders(ctx context.Context) []kgo.RecordHeader {
	carrier := propagation.MapCarrier{}
	otel.GetTextMapPropagator().Inject(ctx, carrier)

	var headers []kgo.RecordHeader
	for key, value := range carrier {
		headers = append(headers, kgo.RecordHeader{Key: key, Value: []byte(value)})
	}
	return headers
}

// recordContext returns a context that continues the trace in a record's headers.
func recordContext(record *kgo.Record) context.Context {
	carrier := propagation.MapCarrier{}
	for _, header := range record.Headers {
		carrier.Set(header.Key, string(header.Value))
	}
	return otel.GetTextMapPropagator().Extract(context.Background(), carrier)
}
