package check

import (
	"fmt"
	"path"
	"runtime"
	"strings"
	"testing"
)

// ReportPanic turns a panic into a failure that shows the input. It must be deferred directly:
//
//	defer check.ReportPanic(t, what)
func ReportPanic(t testing.TB, what string) {
	if cause := recover(); cause != nil {
		t.Fatalf("%s\npanic: %v%s", what, cause, panickedAt())
	}
}

// ReportPanic is like the function [ReportPanic], and blames the call that was added last.
func (h *History) ReportPanic(t testing.TB) {
	if cause := recover(); cause != nil {
		what := "before the first call"
		if last := len(h.calls) - 1; last >= 0 {
			what = (&History{calls: h.calls[:last]}).Add("%s", h.calls[last])
		}
		t.Fatalf("%s\npanic: %v%s", what, cause, panickedAt())
	}
}

// panickedAt lists the innermost lines of the answer that are on the stack.
func panickedAt() string {
	const maxLines = 4
	callers := make([]uintptr, 64)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	var lines []string
	for more := true; more && len(lines) < maxLines; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if path.Base(path.Dir(frame.File)) == "go" && !strings.HasSuffix(frame.File, "_test.go") {
			lines = append(lines, fmt.Sprintf("\nin %s:%d", path.Base(frame.File), frame.Line))
		}
	}
	return strings.Join(lines, "")
}
