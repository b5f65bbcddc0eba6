// # A tracer: spans, context propagation and traceparent
//
// Every service needs a small tracing library that creates spans, links them and queues them for export.
// Implement its core. Timestamps, IDs and the sampling decision come from a `Host`, which is in
// `types.go`.
//
// 1. A span gets a new span ID, and lasts from `Start` until the first call to `End`.
// 2. `Start` derives a context from `ctx` in which the new span is the active span, even after it has
//    ended.
// 3. A span's parent is the active span of `ctx`. Without one, it is a root span.
// 4. All spans in a trace share a trace ID, and each root span starts a new trace.
// 5. Sampling keeps or discards a trace as a whole, across all services, with one call to `Sample`.
// 6. If a span is sampled, `End` sends its `Record` to the queue, even if its context has been canceled.
// 7. Later calls to `End` have no effect.
// 8. A slow exporter never blocks the caller. Records that are already queued are kept, and `Dropped`
//    counts the ones that didn't fit.
// 9. Tracers and spans are safe for concurrent use.
// 10. `Inject` and `Extract` carry the active span between services, as their comments describe.
//
// Example:
//
// ```go
// ctx, checkout := shop.Start(ctx, "checkout") // A root span.
// payCtx, pay := shop.Start(ctx, "pay")        // A child of "checkout".
// Inject(payCtx, request.Header)
//
// // In the payment service, this is a child of "pay":
// ctx, charge := payments.Start(Extract(r.Context(), r.Header), "charge")
// ```
//
// How it's tested: the tests run scenarios with a fake clock, and send valid and malformed headers.
// Goroutines start and end spans in many interleavings, under the race detector.

package tracing

import "context"

// Active returns the active span of ctx, whichever tracer or service started it.
func Active(ctx context.Context) (span SpanContext, ok bool) {
	panic("step 1: decide where the active span is stored, and return it")
}

type Tracer struct {
	// Add your fields here.
}

// NewTracer takes a buffered channel that an exporter receives from. Other tracers may send to it too.
func NewTracer(host Host, queue chan<- Record) *Tracer {
	panic("step 2: set up the tracer")
}

type Span struct {
	// Add your fields here.
}

// Start starts a span. The new context keeps the values, the deadline and the cancellation of ctx.
func (t *Tracer) Start(ctx context.Context, name string) (context.Context, *Span) {
	panic("step 3: link a new span to its parent, and make it active")
}

// End ends the span. err is the result of its operation, and becomes the record's Err.
func (s *Span) End(err error) {
	panic("step 4: report the span once, without blocking")
}

// Dropped returns the number of records that this tracer has lost so far.
func (t *Tracer) Dropped() int64 {
	panic("step 5: return the number of lost records")
}

// Inject sets the "traceparent" header from the active span. Without one, it does nothing.
//
// The value is "00-TRACE-SPAN-FLAGS", where the fields have 32, 16 and 2 lowercase hex digits. The flags
// are 01 if the span is sampled, and 00 otherwise.
func Inject(ctx context.Context, headers Carrier) {
	panic("step 6: format the active span")
}

// Extract derives a context from ctx in which the span from the "traceparent" header is active.
//
// It returns ctx itself if the header is missing, doesn't have exactly the format above, or has an ID of
// zero. The flags may have any value, and only their lowest bit means "sampled".
func Extract(ctx context.Context, headers Carrier) context.Context {
	panic("step 7: validate and parse the header")
}
