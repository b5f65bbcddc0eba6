package tracing

import (
	"context"
	"encoding/hex"
	"fmt"
	"regexp"
	"sync/atomic"
)

// activeKey is unexported, so no other package's context value can collide with it.
type activeKey struct{}

// Active returns the active span of ctx, whichever tracer or service started it.
func Active(ctx context.Context) (span SpanContext, ok bool) {
	span, ok = ctx.Value(activeKey{}).(SpanContext)
	return span, ok
}

type Tracer struct {
	host    Host
	queue   chan<- Record
	dropped atomic.Int64
}

// NewTracer takes a buffered channel that an exporter receives from. Other tracers may send to it too.
func NewTracer(host Host, queue chan<- Record) *Tracer {
	return &Tracer{host: host, queue: queue}
}

type Span struct {
	tracer *Tracer
	record Record
	ended  atomic.Bool
}

// Start starts a span. The new context keeps the values, the deadline and the cancellation of ctx.
func (t *Tracer) Start(ctx context.Context, name string) (context.Context, *Span) {
	parent, ok := Active(ctx)
	if !ok {
		// Head-based sampling: the root decides and every other span inherits the decision, so a trace is
		// kept or discarded as a whole.
		parent = SpanContext{TraceID: t.host.NewTraceID(), Sampled: t.host.Sample()}
	}

	own := SpanContext{TraceID: parent.TraceID, SpanID: t.host.NewSpanID(), Sampled: parent.Sampled}
	record := Record{Name: name, Context: own, Parent: parent.SpanID, Start: t.host.Now()}
	return context.WithValue(ctx, activeKey{}, own), &Span{tracer: t, record: record}
}

// End ends the span. err is the result of its operation, and becomes the record's Err.
func (s *Span) End(err error) {
	// Swap is atomic, so only one of several concurrent calls exports the span.
	alreadyEnded := s.ended.Swap(true)
	if alreadyEnded || !s.record.Context.Sampled {
		return
	}

	record := s.record
	record.End = s.tracer.host.Now()
	record.Err = err

	// If the queue is full, losing a span is better than delaying the request.
	select {
	case s.tracer.queue <- record:
	default:
		s.tracer.dropped.Add(1)
	}
}

// Dropped returns the number of records that this tracer has lost so far.
func (t *Tracer) Dropped() int64 {
	return t.dropped.Load()
}

// Inject sets the "traceparent" header from the active span. Without one, it does nothing.
//
// The value is "00-TRACE-SPAN-FLAGS", where the fields have 32, 16 and 2 lowercase hex digits. The flags
// are 01 if the span is sampled, and 00 otherwise.
func Inject(ctx context.Context, headers Carrier) {
	span, ok := Active(ctx)
	if !ok {
		return
	}

	flags := 0
	if span.Sampled {
		flags = sampledFlag
	}
	headers.Set("traceparent", fmt.Sprintf("00-%s-%s-%02x", span.TraceID, span.SpanID, flags))
}

// Extract derives a context from ctx in which the span from the "traceparent" header is active.
//
// It returns ctx itself if the header is missing, doesn't have exactly the format above, or has an ID of
// zero. The flags may have any value, and only their lowest bit means "sampled".
func Extract(ctx context.Context, headers Carrier) context.Context {
	fields := traceparent.FindStringSubmatch(headers.Get("traceparent"))
	if fields == nil {
		return ctx
	}

	// The pattern guarantees hex digits and the right lengths, so decoding can't fail.
	traceID, _ := hex.DecodeString(fields[1])
	spanID, _ := hex.DecodeString(fields[2])
	flags, _ := hex.DecodeString(fields[3])

	span := SpanContext{
		TraceID: TraceID(traceID),
		SpanID:  SpanID(spanID),
		Sampled: flags[0]&sampledFlag != 0,
	}
	if span.TraceID == (TraceID{}) || span.SpanID == (SpanID{}) {
		return ctx
	}
	return context.WithValue(ctx, activeKey{}, span)
}

const sampledFlag = 1

var traceparent = regexp.MustCompile(`^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$`)
