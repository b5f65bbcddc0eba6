package tracing

import (
	"context"
	"log/slog"
)

// LogHandler adds the IDs to each line that is logged with a context, as by slog.InfoContext.
type LogHandler struct {
	slog.Handler
}

func (h LogHandler) Handle(ctx context.Context, record slog.Record) error {
	if trace, ok := ctx.Value(contextKey{}).(Trace); ok {
		record = record.Clone()
		record.Add("request_id", trace.RequestID, "trace_id", trace.TraceID)
	}
	return h.Handler.Handle(ctx, record)
}

// WithAttrs wraps the result again. With the embedded method, slog.With would lose the IDs.
func (h LogHandler) WithAttrs(attrs []slog.Attr) slog.Handler {
	return LogHandler{h.Handler.WithAttrs(attrs)}
}

func (h LogHandler) WithGroup(name string) slog.Handler {
	return LogHandler{h.Handler.WithGroup(name)}
}
