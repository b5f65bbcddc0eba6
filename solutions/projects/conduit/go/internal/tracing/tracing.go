// Package tracing carries a request ID and a W3C Trace Context to logs and outgoing calls.
package tracing

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"net/http"
	"regexp"
	"strconv"
	"strings"
)

var (
	requestIDPattern   = regexp.MustCompile(`^[A-Za-z0-9_.-]{1,64}$`)
	traceparentPattern = regexp.MustCompile(`^([0-9a-f]{2})-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})(-.*)?$`)
)

// Trace identifies the request that caused some work. The outbox stores it as JSON.
type Trace struct {
	RequestID string `json:"requestId"`
	TraceID   string `json:"traceId"`
	Sampled   bool   `json:"sampled"`
}

// New starts a trace with random IDs.
func New() Trace {
	return Trace{RequestID: rand.Text(), TraceID: randomHex(16), Sampled: true}
}

// Extract continues the caller's trace, and generates each ID that is missing or invalid.
func Extract(header http.Header) Trace {
	trace := New()
	if id := header.Get("X-Request-Id"); requestIDPattern.MatchString(id) {
		trace.RequestID = id
	}
	if id, sampled, ok := parseTraceparent(header.Get("Traceparent")); ok {
		trace.TraceID, trace.Sampled = id, sampled
	}
	return trace
}

// Inject sets the headers of an outgoing call, which gets its own parent ID.
func (t Trace) Inject(header http.Header) {
	flags := "00"
	if t.Sampled {
		flags = "01"
	}
	header.Set("X-Request-Id", t.RequestID)
	header.Set("Traceparent", fmt.Sprintf("00-%s-%s-%s", t.TraceID, randomHex(8), flags))
}

type contextKey struct{}

// NewContext returns a context that carries the trace.
func NewContext(ctx context.Context, trace Trace) context.Context {
	return context.WithValue(ctx, contextKey{}, trace)
}

// FromContext returns the context's trace, or a new one if it has none.
func FromContext(ctx context.Context) Trace {
	if trace, ok := ctx.Value(contextKey{}).(Trace); ok {
		return trace
	}
	return New()
}

func parseTraceparent(text string) (traceID string, sampled, ok bool) {
	match := traceparentPattern.FindStringSubmatch(text)
	if match == nil {
		return "", false, false
	}
	version, traceID, parentID, extra := match[1], match[2], match[3], match[5]
	if version == "ff" || (version == "00" && extra != "") || isZero(traceID) || isZero(parentID) {
		return "", false, false
	}
	flags, err := strconv.ParseUint(match[4], 16, 8)
	return traceID, flags&1 == 1, err == nil
}

func isZero(id string) bool {
	return strings.Trim(id, "0") == ""
}

func randomHex(size int) string {
	id := make([]byte, size)
	rand.Read(id) // This never returns an error.
	return hex.EncodeToString(id)
}
