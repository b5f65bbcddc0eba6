package tracing

import (
	"encoding/hex"
	"time"
)

// An ID of all zeros is invalid, and stands for "none".
type (
	TraceID [16]byte
	SpanID  [8]byte
)

// String returns 32 lowercase hex digits.
func (id TraceID) String() string { return hex.EncodeToString(id[:]) }

// String returns 16 lowercase hex digits.
func (id SpanID) String() string { return hex.EncodeToString(id[:]) }

// A Host is safe for concurrent use.
type Host interface {
	Now() time.Time
	NewTraceID() TraceID
	NewSpanID() SpanID
	// Sample decides whether to keep a trace.
	Sample() bool
}

// A SpanContext is all that a child needs to know about its parent.
type SpanContext struct {
	TraceID TraceID
	SpanID  SpanID
	Sampled bool
}

// A Record describes a finished span.
type Record struct {
	Name       string
	Context    SpanContext
	Parent     SpanID // Zero for a root span.
	Start, End time.Time
	Err        error
}

// A Carrier holds the headers of a request or a message. An http.Header is one.
type Carrier interface {
	// Get returns "" for a missing header.
	Get(name string) string
	Set(name, value string)
}
